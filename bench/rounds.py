"""What bench/figures does on the lab: a method of Round for each of its parts."""
import re
import sys
import time
from pathlib import Path

from meter import AT_REST, HOSTS, LAB, host_seconds, measure, run

ONE = ["-i", "examples/2-add-worker.ini"]
SIX = ["-i", "examples/4-add-etcd.ini"]
ETCD = "set -ea; . /etc/etcd.env; ETCDCTL_COMMAND_TIMEOUT=600s; "
FILL = r"""v=$(head -c 6000 /dev/urandom | base64 -w0)
for i in $(seq 3000); do
  [ "$(stat -c %s /var/lib/etcd/member/snap/db)" -lt $bytes ] || exit 0
  { echo; seq -f "put /registry/example.org/bricks/$((i % 6))-$$-$i-%g $v" 128; echo; echo; } | etcdctl txn >/dev/null
done; exit 1"""
REMOVE_BY_HAND = """ssh root@k8s-node1 kubectl drain k8s-node6 --ignore-daemonsets
ssh root@k8s-node6 'systemctl disable --now kubelet && kubeadm reset -f'
ssh root@k8s-node1 kubectl delete node k8s-node6"""


def on(node, script):
    return run(LAB, "sh", f"k8s-node{node}", "sh", "-ec", script)


def java():
    return run("bash", "-c", ". dist/start && java_25 java") + "/bin/java"


def await_rest():
    """A cluster that has just booted, or got many objects, answers late."""
    for _ in range(300):
        before = sum(map(host_seconds, HOSTS))
        time.sleep(2)
        if sum(map(host_seconds, HOSTS)) - before < 2 * AT_REST:
            return
    sys.exit("the lab has not come to rest in ten minutes")


def grow_to_six(program: Path) -> None:
    """Three control planes and etcd members, with a quota of 4 GB."""
    run(LAB, "reset")
    on(1, "sed -i '/^ETCD_QUOTA/s/=.*/=4000000000/' /etc/etcd.env; systemctl restart etcd")
    # The API server's etcd clients reconnect with a backoff, and apply refuses to start until they have.
    on(1, "timeout 120 sh -c 'until kubectl get nodes && kubectl get --raw /readyz; do sleep 1; done'")
    await_rest()
    measure(program, "apply", "--yes", *SIX)
    run(LAB, "images")


class Round:
    """One run of each command of a part. It counts only when it is complete."""

    def __init__(self, program, work, runs):
        """`work` is an empty folder. In `runs` stay the run folders that the simulations take their times from."""
        self.program = program
        self.work = work
        self.runs = runs
        self.samples = []

    def command(self, row, *words, **options):
        ran = measure(*words, **options)
        print(f"{row}: {ran}", flush=True)
        self.samples.append({"row": row, **ran.figures()})

    def time(self, row, *words, **options):
        self.command(row, self.program, *words, **options)

    def add(self, row, inventory, **options):
        run(LAB, "reset")
        await_rest()
        self.time(row, "apply", "--yes", *inventory, **options)

    def add_staged(self, row, inventory):
        self.add(row + "-stage", [*inventory, "--stage"])
        self.time(row + "-staged", "apply", "--yes", *inventory)

    def worker(self):
        self.add("worker", ONE, state=self.runs / "worker")
        self.command("remove-by-hand", "sh", "-ec", REMOVE_BY_HAND)
        self.add("worker", ONE)
        self.time("remove", "remove", "k8s-node6", "--yes", *ONE)
        run(LAB, "reset", "k8s-node6")
        await_rest()
        for row, words in (("status", ["status", *ONE]), ("help", ["--help"])):
            self.time(row, *words)

    def growth(self):
        self.add("growth", SIX)
        self.time("verify", "verify", *SIX)
        self.time("certs", "certs", *SIX)
        self.command("certs-by-hand", "sh", "-ec", "for n in 1 2 3; do ssh root@k8s-node$n kubeadm certs check-expiration; done")
        self.add_staged("growth", SIX)

    def upgrade(self):
        """It needs grown clusters, so it is a round of the growth, too."""
        run(LAB, "release", "1.36", self.work)
        words = ["upgrade", "--to", "1.36", "--keep", "coredns", "--artifacts", self.work, "--yes", *SIX]
        self.growth()
        run(LAB, "images")
        self.time("upgrade-stage", *words, "--stage")
        self.time("upgrade-staged", *words, state=self.runs / "upgrade")

    def care(self):
        grow_to_six(self.program)
        self.time("renew", "certs", "renew", "--yes", *SIX)
        self.time("rotate", "certs", "rotate", "ca", "--yes", *SIX)
        self.time("rotate-finish", "certs", "rotate", "ca", "--finish", "--yes", *SIX)
        self.time("reboot", "reboot", "--max-unavailable", "2", "--yes", *SIX)
        self.time("shrink", "remove", "k8s-node2", "k8s-node3", "--yes", *SIX)

    def store(self):
        grow_to_six(self.program)
        on(1, f"{ETCD}bytes=200000000; {FILL}")
        self.time("backup", "backup", "--into", self.work, *SIX)
        self.time("restore", "restore", *self.work.glob("*.gpg"), "--confirm", "cluster.local", *SIX)
        on(1, f"{ETCD}bytes=2000000000; {FILL}")
        on(1, ETCD + "etcdctl del --prefix /registry/example.org/bricks/0-")
        self.time("defrag", "defrag", "--yes", *SIX)
        self.command("defrag-by-hand", "ssh", "root@k8s-node1", ETCD + "etcdctl defrag --cluster")

    def with_workers(self, addresses):
        file = self.work / "inventory.ini"
        lines = "".join(f"{name} ansible_host={ip} ip={ip}\n" for name, ip in addresses.items())
        file.write_text(Path(ONE[1]).read_text().replace("[kube_node]\n", "[kube_node]\n" + lines))
        return ["-i", file]

    def scale(self):
        self.add("workers", self.with_workers({f"k8s-node{n}": f"10.200.70.1{n}" for n in (2, 3)}))
        run(LAB, "reset")
        # Controllers would find that the made-up nodes are not there, and take their pods away.
        on(1, """cd /etc/kubernetes/manifests; mv kube-controller-manager.yaml kube-scheduler.yaml /root/
          systemd-run /usr/local/bin/kubectl --kubeconfig=/etc/kubernetes/admin.conf proxy --address=10.200.70.11 --port=8009 --accept-hosts='.*'
          curl -fs --retry 30 --retry-delay 1 --retry-connrefused http://10.200.70.11:8009/readyz""")
        for here, there in (("ca", "ca"), ("cert", "admin-k8s-node1"), ("key", "admin-k8s-node1-key")):
            (self.work / f"{here}.pem").write_text(on(1, f"cat /etc/ssl/etcd/ssl/{there}.pem"))
        for nodes, made, pods in ((1000, 0, 20_000), (5000, 20_000, 150_000)):
            run(LAB, "in", "--", java(), "bench/Crowd.java", "http://10.200.70.11:8009", "https://10.200.70.11:2379", self.work, nodes, made, pods)
            await_rest()
            # Names and addresses as in Crowd.java.
            inventory = self.with_workers({f"w{i:05}": f"10.100.{100 + i // 100}.{100 + i % 100}" for i in range(nodes)})
            for _ in range(3):
                for command in ("plan", "status"):
                    self.time(f"{command}-{nodes}", command, *inventory)

    def simulated(self):
        def play(row, main, *words, options=()):
            said = run(java(), *options, "-cp", "target/test-classes:target/classes:target/lib/*", "io.kubegraft." + main, *words)
            self.samples.append({"row": row, "said": "; ".join(re.findall(r"(?m)^ *(.*?: +[\d.]+ (?:s|min))\b", re.sub(" +", " ", said)))})

        run(LAB, "down")
        run("mvn", "-B", "-q", "-DskipTests", "package")
        for forks in (20, 100):
            runs = self.runs / "worker/kubegraft/runs"
            play(f"forks-{forks}", "graft.copy.ManyNewcomers", 1000, "1,20,200", runs, options=[f"-Dforks={forks}"])
        play("many-upgraded", "plan.ManyUpgraded", self.runs / "upgrade/kubegraft/runs", "100/1", "100/10", "1000/50")
        play("many-trials", "graft.trial.ModelProbes", 1000, 3000, 500)
        play("many-certificates", "observe.host.ManyCertificates", 1000, 1000, self.work / "host")
