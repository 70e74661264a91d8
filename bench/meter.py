"""Runs one command in the lab, and tells who worked meanwhile, and when nobody did.

By itself: python3 bench/meter.py ./kubegraft apply --yes -i examples/2-add-worker.ini
"""
import json
import os
import select
import shutil
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
LAB = str(ROOT / "lab/lab")
HOSTS = [f"k8s-node{n}" for n in range(1, 7)]
SAMPLE = 0.1
# Processors that all together may use while nobody counts as working: a cluster at rest takes some, too.
AT_REST = 0.5


def run(*command, **options):
    """Of what is not measured."""
    words = list(map(str, command))
    ended = subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, text=True, **options)
    if ended.returncode:
        sys.exit(f"{ended.stdout}{ended.stderr}failed: {' '.join(words)}")
    return ended.stdout.strip()


def host_seconds(host):
    """Processor time of a host since its boot, from its cgroup of version 1 or 2."""
    for file, unit in (
        (f"cpuacct/kubegraft-lab/{host}/cpuacct.usage", 1e9),
        (f"kubegraft-lab/{host}/cpu.stat", 1e6),
        (f"system.slice/kubegraft-lab.scope/{host}/cpu.stat", 1e6),
    ):
        try:
            with open("/sys/fs/cgroup/" + file) as lines:
                return int(lines.readline().split()[-1]) / unit
        except OSError:
            pass
    return 0


def process_seconds(pid):
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")


def moment(event):
    return datetime.fromisoformat(event["at"].replace("Z", "+00:00")).timestamp()


@dataclass
class Run:
    begin: float
    end: float
    processor: float
    megabytes: float
    hosts: dict
    rests: list
    events: list
    clients: list

    @property
    def seconds(self):
        return self.end - self.begin

    def idle(self, begin, end):
        return sum(max(0, min(end, until) - max(begin, since)) for since, until in self.rests)

    def figures(self):
        asked = [client[kind] for client in self.clients for kind in ("reads", "writes")]
        return {
            "seconds": self.seconds,
            "idle": self.idle(self.begin, self.end),
            "own": self.processor,
            "hosts": sum(self.hosts.values()),
            "megabytes": self.megabytes,
            # The unknown ones have reached no server.
            "requests": sum(kind["requests"] - kind.get("unknown", 0) for kind in asked),
            "failures": sum(kind["failures"] for kind in asked),
        }

    def chain(self):
        """(name, begin, end), from the last step back to the first: each time the step that was waited for longest."""
        began, ended, after, number = {}, {}, {}, ""
        for e in self.events:
            if "plan" in e:
                # The second run of `create` waits for all of the first, and may reuse its step IDs.
                number = "2: " if after else ""
                after |= {number + step["id"]: [number + it for it in step["after"]] or list(ended) for step in e["plan"]["steps"]}
            elif e["event"] in ("step-started", "step-done"):
                (began if e["event"] == "step-started" else ended)[number + e["step"]] = moment(e)
        if not ended:
            return []
        step = max(ended, key=ended.get)
        links = [("the proof", ended[step], self.end)]
        while step:
            links.append((step, began.setdefault(step, ended[step]), ended[step]))
            before = max(ended.keys() & after[step], key=ended.get, default=None)
            if not before:
                links.append(("the plan", self.begin, began[step]))
            elif began[step] - ended[before] > SAMPLE:
                links.append(("its turn", ended[before], began[step]))
            step = before
        return links[::-1]

    def __str__(self):
        lines = [
            f"{self.seconds:.1f} s, of which nobody worked for {self.idle(self.begin, self.end):.1f} s; {self.megabytes:.0f} MB",
            f"  processor time: the command {self.processor:.1f} s, "
            + ", ".join(f"{host} {seconds:.1f} s" for host, seconds in self.hosts.items()),
        ]
        if self.chain():
            lines.append(f"  {'longest chain':32} seconds    idle")
        lines += [f"  {name:32} {end - begin:7.1f} {self.idle(begin, end):7.1f}" for name, begin, end in self.chain()]
        return "\n".join(lines)


def measure(*command, state=None):
    """A command that fails ends the bench: a failure has no figure. The run folder of a success stays only in a `state` that is given."""
    with tempfile.TemporaryDirectory() as empty, tempfile.TemporaryFile("w+") as said:
        # The clock starts inside the lab: entering it is no part of the command.
        process = subprocess.Popen(
            [LAB, "in", "--", "sh", "-c", 'echo; exec "$@" >&2', "sh", *map(str, command)],
            env={**os.environ, "XDG_STATE_HOME": empty, "KUBEGRAFT_NO_BUILD": "1"},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=said,
        )
        process.stdout.readline()
        begin = sampled = time.time()
        entering = own = process_seconds(process.pid)
        last = {host: host_seconds(host) for host in HOSTS}
        hosts, rests = dict.fromkeys(HOSTS, 0), []
        exit_of = os.pidfd_open(process.pid)
        while True:
            ended = select.select([exit_of], [], [], SAMPLE)[0]
            now, own_now = time.time(), process_seconds(process.pid)
            used = own_now - own
            for host in HOSTS:
                seconds = host_seconds(host)
                # After a reboot it counts from nothing.
                more = max(0, seconds - last[host])
                hosts[host] += more
                used += more
                last[host] = seconds
            if used < AT_REST * (now - sampled):
                rests.append((sampled, now))
            sampled, own = now, own_now
            if ended:
                break
        os.close(exit_of)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        said.seek(0)
        output = said.read()
        if process.returncode:
            kept = shutil.copytree(empty, ROOT / "target/figures/failed", dirs_exist_ok=True)
            sys.exit(f"{output}\nexit code {process.returncode}: {' '.join(map(str, command))}\nits run folder is in {kept}")
        journals = sorted(Path(empty).glob("kubegraft/runs/*/events.jsonl"))
        events = [json.loads(line) for journal in journals for line in journal.read_text().splitlines()]
        proofs = [json.loads(proof.read_text()) for proof in Path(empty).glob("kubegraft/runs/*/proof.json")]
        clients = [client for proof in proofs for client in proof.get("felt", {}).get("clients", [])]
        if state:
            shutil.copytree(empty, state, dirs_exist_ok=True)
        return Run(begin, now, own - entering, usage.ru_maxrss / 1024, hosts, rests, events, clients)


if __name__ == "__main__":
    print(measure(*sys.argv[1:]) if sys.argv[1:] else __doc__)
