// Holds a pod's namespaces and reaps its orphans. Kubernetes publishes its own only as an image.
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static void end(int signal) { (void)signal; _exit(0); }
static void reap(int signal) { (void)signal; while (waitpid(-1, 0, WNOHANG) > 0) {} }

int main(int argc, char **argv) {
  // kubeadm's health check is a Job that runs `pause -v`, and must complete.
  if (argc > 1 && strcmp(argv[1], "-v") == 0) return 0;
  signal(SIGINT, end);
  signal(SIGTERM, end);
  signal(SIGCHLD, reap);
  for (;;) pause();
}
