package io.kubegraft.release;

/// What an upgrade needs of a release.
public enum ReleaseFile {
  KUBEADM("kubeadm"),
  KUBELET("kubelet"),
  KUBECTL("kubectl"),
  KUBE_APISERVER("kube-apiserver.tar"),
  KUBE_CONTROLLER_MANAGER("kube-controller-manager.tar"),
  KUBE_SCHEDULER("kube-scheduler.tar"),
  KUBE_PROXY("kube-proxy.tar");

  private final String fileName;

  ReleaseFile(String fileName) {
    this.fileName = fileName;
  }

  /// The same on the site and in a folder.
  public String fileName() {
    return fileName;
  }

  /// Whether it is a container image. Others are programs.
  public boolean isImage() {
    return fileName.endsWith(".tar");
  }

  /// The program that it is, or that the image runs.
  public String program() {
    return fileName.replace(".tar", "");
  }
}
