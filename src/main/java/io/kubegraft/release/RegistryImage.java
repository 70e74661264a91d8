package io.kubegraft.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/// An image in a registry, for one kind of machine. It is saved as an OCI archive, which `ctr
/// images import` reads. Each part is compared with the digest by which it was asked for.
///
/// @param imageName under which containerd imports it
record RegistryImage(
    ReleaseSite site, String repository, String tag, Architecture architecture, String imageName) {
  RegistryImage(ReleaseSite site, String repository, String tag, Architecture architecture) {
    this(
        site,
        repository,
        tag,
        architecture,
        site.base().getRawAuthority() + site.base().getRawPath() + "/" + repository + ":" + tag);
  }

  RegistryImage(ReleaseSite site, ImageReference image, Architecture architecture) {
    this(site, image.repository(), image.version(), architecture, image.toString());
  }

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int LOGIN = 401;
  private static final String DIGEST = "sha256:";
  private static final String OCI_MANIFEST = "application/vnd.oci.image.manifest.v1+json";
  private static final Map<String, String> MANIFESTS =
      Map.of(
          "Accept",
          String.join(
              ", ",
              "application/vnd.oci.image.index.v1+json",
              "application/vnd.docker.distribution.manifest.list.v2+json",
              OCI_MANIFEST,
              "application/vnd.docker.distribution.manifest.v2+json"));

  /// @param name of the file, for the watcher
  /// @throws TroubleException if it can't be had
  void save(Path file, Path name, Fetch.Watcher watcher) throws IOException {
    logIn();
    byte[] manifest = manifest();
    JsonNode parts = json(manifest).orElseThrow();
    Map<Sha256, Long> sizes = new LinkedHashMap<>();
    Stream.concat(Stream.of(parts.path("config")), parts.path("layers").valueStream())
        .forEach(part -> sizes.put(digest(part), part.path("size").asLong()));
    long total = sizes.values().stream().mapToLong(Long::longValue).sum();
    Map<Sha256, Path> blobs = new LinkedHashMap<>();
    long done = 0;
    for (Map.Entry<Sha256, Long> part : sizes.entrySet()) {
      Sha256 sum = part.getKey();
      Path blob = file.resolveSibling("." + file.getFileName() + "." + sum);
      long before = done;
      if (!Files.isRegularFile(blob) || !Sha256.of(blob).equals(sum)) {
        download(
            new Download(site, address("blobs/" + DIGEST + sum), sum, blob),
            here -> watcher.arrived(name, before + here, total),
            why -> watcher.brokeOff(name, why));
      }
      blobs.put(sum, blob);
      done += part.getValue();
    }
    pack(file, manifest, parts.path("mediaType").asText(OCI_MANIFEST), blobs);
    for (Path blob : blobs.values()) {
      Files.delete(blob);
    }
  }

  /// A registry's token lasts a few minutes, so it can expire while earlier layers are downloaded.
  private void download(Download blob, LongConsumer arrived, Consumer<Trouble> again) {
    try {
      blob.run(arrived, again);
    } catch (TroubleException e) {
      if (!(e.trouble() instanceof Trouble.Status(URI _, int status) && status == LOGIN)) {
        throw e;
      }
      logIn();
      blob.run(arrived, again);
    }
  }

  /// A mirror's path stands after `/v2`.
  private URI address(String what) {
    return site.base().resolve("/v2/" + path() + "/" + what);
  }

  private String path() {
    return (site.base().getRawPath() + "/" + repository).substring(1);
  }

  /// Many registries want a token even for what everybody may read.
  private void logIn() {
    site.web().useToken(Optional.empty());
    URI address = address("manifests/" + tag);
    HttpResponse<InputStream> response =
        site.tries().until(() -> site.web().ask("HEAD", address, MANIFESTS), () -> 0, _ -> {});
    String challenge = response.headers().firstValue("WWW-Authenticate").orElse("");
    if (response.statusCode() != LOGIN || !challenge.startsWith("Bearer ")) {
      return;
    }
    String realm = parameter(challenge, "realm");
    String query =
        "?service=%s&scope=repository:%s:pull"
            .formatted(
                URLEncoder.encode(parameter(challenge, "service"), StandardCharsets.UTF_8), path());
    URI tokens =
        Web.onward(address, realm + query)
            .orElseThrow(() -> new TroubleException(new Trouble.Astray(address, realm)));
    String token =
        site.small(
            tokens,
            Map.of(),
            body ->
                json(body)
                    .map(it -> it.path("token").asText(it.path("access_token").asText()))
                    .filter(it -> it.matches("[!-~]+")));
    site.web().useToken(Optional.of(token));
  }

  private static String parameter(String challenge, String name) {
    Matcher value = Pattern.compile("[ ,]" + name + "=\"([^\"]*)\"").matcher(challenge);
    return value.find() ? value.group(1) : "";
  }

  /// Of this kind of machine.
  private byte[] manifest() {
    URI tagged = address("manifests/" + tag);
    byte[] first = manifestAt(tagged);
    Optional<Sha256> pinned =
        Sha256.parse(tag.replaceFirst("^" + DIGEST, "")).filter(_ -> tag.startsWith(DIGEST));
    if (pinned.isPresent() && !pinned.get().equals(Sha256.of(first))) {
      throw new TroubleException(new Trouble.Differs(tagged, pinned.get(), Sha256.of(first)));
    }
    JsonNode index = json(first).orElseThrow();
    if (!index.has("manifests")) {
      return first;
    }
    Sha256 own =
        index
            .path("manifests")
            .valueStream()
            .filter(each ->
                each.at("/platform/os").asText().equals("linux")
                    && each.at("/platform/architecture").asText().equals(architecture.toString()))
            .map(this::digest)
            .findFirst()
            .orElseThrow(() ->
                new TroubleException(
                    new Trouble.Nonsense(tagged, "no image for linux/" + architecture)));
    URI address = address("manifests/" + DIGEST + own);
    byte[] manifest = manifestAt(address);
    if (!Sha256.of(manifest).equals(own)) {
      throw new TroubleException(new Trouble.Differs(address, own, Sha256.of(manifest)));
    }
    return manifest;
  }

  private byte[] manifestAt(URI address) {
    return site.small(
        address,
        MANIFESTS,
        body -> json(body).filter(it -> it.has("schemaVersion")).map(_ -> body));
  }

  private Sha256 digest(JsonNode part) {
    return Sha256.parse(part.path("digest").asText().replaceFirst("^" + DIGEST, ""))
        .orElseThrow(() ->
            new TroubleException(
                new Trouble.Nonsense(address("manifests/" + tag), "a part without a sha256")));
  }

  private static Optional<JsonNode> json(byte[] body) {
    try {
      return Optional.of(JSON.readTree(body));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private void pack(Path file, byte[] manifest, String type, Map<Sha256, Path> blobs)
      throws IOException {
    ObjectNode index = JSON.createObjectNode().put("schemaVersion", 2);
    index
        .putArray("manifests")
        .addObject()
        .put("mediaType", type)
        .put("digest", DIGEST + Sha256.of(manifest))
        .put("size", manifest.length)
        .putObject("annotations")
        .put("io.containerd.image.name", imageName);
    Path begun = Download.begun(file);
    try (var tar = new TarArchiveOutputStream(Files.newOutputStream(begun))) {
      put(tar, "oci-layout", JSON.writeValueAsBytes(Map.of("imageLayoutVersion", "1.0.0")));
      put(tar, "index.json", JSON.writeValueAsBytes(index));
      put(tar, "blobs/sha256/" + Sha256.of(manifest), manifest);
      for (Map.Entry<Sha256, Path> blob : blobs.entrySet()) {
        begin(tar, "blobs/sha256/" + blob.getKey(), Files.size(blob.getValue()));
        Files.copy(blob.getValue(), tar);
        tar.closeArchiveEntry();
      }
    }
    Files.move(begun, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void put(TarArchiveOutputStream tar, String name, byte[] content)
      throws IOException {
    begin(tar, name, content.length);
    tar.write(content);
    tar.closeArchiveEntry();
  }

  /// Without a time: the same image is the same file, and a saved plan has its checksum.
  private static void begin(TarArchiveOutputStream tar, String name, long size) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(size);
    entry.setModTime(0);
    tar.putArchiveEntry(entry);
  }
}
