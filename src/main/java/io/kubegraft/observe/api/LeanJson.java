package io.kubegraft.observe.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.zip.GZIPInputStream;

/// What the API answers, read without what nobody here asks for: who wrote which field, and the
/// images on each node, which are most of a Node object. A server keeps both when an object comes
/// back without them.
///
/// Lists come compressed, a tenth of their size: they go through two encryptions, SSH's and TLS's.
final class LeanJson extends KubernetesSerialization {
  /// For all clients: each new one would learn every type of the API anew.
  static final LeanJson SHARED = new LeanJson();

  private static final int MAGIC_FIRST = 0x1f;
  private static final int MAGIC_SECOND = 0x8b;
  private static final int CHUNK = 1 << 14;

  @JsonIgnoreProperties("managedFields")
  private interface WithoutManagers {}

  @JsonIgnoreProperties("images")
  private interface WithoutImages {}

  LeanJson() {
    super(
        new ObjectMapper()
            .addMixIn(ObjectMeta.class, WithoutManagers.class)
            .addMixIn(NodeStatus.class, WithoutImages.class),
        true);
  }

  /// Asks for compressed lists. Whatever else is asked for is small, and a server doesn't compress
  /// that; one that can't compress sends the list as it is.
  static Interceptor compressedLists() {
    return new Interceptor() {
      @Override
      public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        String query = request.uri().getQuery();
        if (query != null && query.contains("limit=")) {
          builder.setHeader("Accept-Encoding", "gzip");
        }
      }
    };
  }

  @Override
  public <T> T unmarshal(InputStream in, TypeReference<T> type) {
    try {
      PushbackInputStream whole = new PushbackInputStream(in, 2);
      byte[] start = whole.readNBytes(2);
      whole.unread(start);
      return super.unmarshal(isCompressed(start) ? new GZIPInputStream(whole, CHUNK) : whole, type);
    } catch (IOException e) {
      throw KubernetesClientException.launderThrowable(e);
    }
  }

  private static boolean isCompressed(byte[] start) {
    return start.length == 2
        && (start[0] & 0xff) == MAGIC_FIRST
        && (start[1] & 0xff) == MAGIC_SECOND;
  }
}
