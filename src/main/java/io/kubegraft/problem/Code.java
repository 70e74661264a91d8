package io.kubegraft.problem;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// What kinds of things go wrong. The code of each is stable: documents, scripts and people refer
/// to it. docs/reference/problems.md is made from this list.
public enum Code {
  INPUT(
      Group.TYPED,
      "The command line is invalid",
      "An option, an argument or a file that it names is invalid or missing. No host was"
          + " contacted. `kubegraft COMMAND --help` lists the options."),
  OUTPUT(
      Group.TYPED,
      "The output can't be written",
      "Standard output or the named file can't be written, usually because the disk is"
          + " full. A run still continues: `kubegraft runs` shows the directory with its events."
          + " A pipe that its reader closes, as `head` does, is not an error."),
  INVENTORY(
      Group.TYPED,
      "The inventory can't be used",
      "An inventory file can't be parsed the way Ansible parses it, or has an invalid"
          + " value. The message shows the file and line. No host was contacted."),
  INVENTORY_CONTRADICTS(
      Group.TYPED,
      "A variable contradicts the live cluster",
      "apply does not upgrade the cluster: it sets up new nodes like the existing ones. It"
          + " therefore refuses a variable that asks for another version, network or runtime. Set"
          + " the variable to the cluster's value, or change the cluster first."),
  ADDRESS_UNKNOWN(
      Group.TYPED,
      "The node's address is ambiguous",
      "A node registers with one address. Kubespray uses `ip`, then `access_ip`, then the"
          + " address of the default route. Here that address is unknown, or the host does not"
          + " have it. Set `ip` in the inventory (and `ip6` in dual-stack clusters)."),
  ADDRESS_TAKEN(
      Group.TYPED,
      "The host's address or name belongs to a live node",
      "Two machines with one address, or one machine with two names, would replace each "
          + "other in the cluster. Correct the inventory or the machine."),
  SSH_UNREACHABLE(
      Group.REACHING,
      "A host can't be reached over SSH",
      "Its name does not resolve, it refuses the connection, there is no route, or it does"
          + " not respond in time. A host that is powered off looks the same. Check"
          + " `ansible_host`, `ansible_port` and the jump host in the inventory."),
  SSH_NO_WAY_ON(
      Group.REACHING,
      "A port can't be reached from a host",
      "The SSH connection to the host works. From there, a port on another host or on the"
          + " host itself refuses the connection or does not respond."),
  SSH_HOST_KEY_UNKNOWN(
      Group.REACHING,
      "A host's key is not in known_hosts",
      "kubegraft never accepts an unknown key automatically. Compare the fingerprint with"
          + " the one on the host's console, then add the key with `kubegraft trust HOST`."),
  SSH_HOST_KEY_CHANGED(
      Group.REACHING,
      "A host's key differs from the one in known_hosts",
      "The host was reinstalled, or another machine is using its address. Find out which"
          + " before you remove the old key."),
  SSH_LOGIN(
      Group.REACHING,
      "SSH login failed",
      "The host accepted no key and no password. The message shows which were tried, and "
          + "for which user."),
  SUDO(
      Group.REACHING,
      "sudo failed on a host",
      "sudo was denied, or its password is missing or wrong. `-b` enables sudo, and `-K`"
          + " prompts for its password."),
  REMOTE_DEADLINE(
      Group.REACHING,
      "A command on a host timed out",
      "kubegraft stopped the command or closed its connection. The host may be "
          + "overloaded, or its disk slow."),
  REMOTE_COMMAND(
      Group.REACHING,
      "A command on a host failed",
      "The message shows the last lines of its output."),
  SSH_LOST(
      Group.REACHING,
      "An SSH connection was lost",
      "The network, the host or its sshd closed it. Run `kubegraft apply -i inventory.ini`"
          + " again: it detects what the step has already done, and resumes from there."),
  INTERRUPTED(
      Group.REACHING,
      "kubegraft was interrupted",
      "Someone pressed Ctrl-C, or the process was terminated. kubegraft finishes the"
          + " current step where possible. Run `kubegraft apply -i inventory.ini` again to"
          + " resume."),
  CLUSTER_UNREACHABLE(
      Group.CLUSTER,
      "No control plane in the inventory responds",
      "kubegraft reads the cluster over SSH, through the first control plane whose API"
          + " server responds. None does: the hosts are unreachable, or their API servers are not"
          + " running."),
  CLUSTER_UNREADABLE(
      Group.CLUSTER,
      "The cluster can't be read",
      "A request got no response, or an unexpected one."),
  API_NOT_READY(
      Group.CLUSTER,
      "An API server is not ready",
      "Before kubegraft changes anything, /readyz must return ok on every API server that"
          + " the run needs. Unknown counts as not ready."),
  API_REFUSED(
      Group.CLUSTER,
      "The Kubernetes API rejected a request",
      "Common causes are an admission webhook, a quota or missing permissions. The message"
          + " shows the server's response."),
  ETCD_UNHEALTHY(
      Group.CLUSTER,
      "etcd is not healthy",
      "Before kubegraft changes control planes or etcd members, all members must respond,"
          + " have the same leader and belong to one cluster: adding a member while another is"
          + " down can cost etcd its quorum. Workers can be added as long as etcd has quorum. If"
          + " a member is down, power on its host. If the host is dead, run `kubegraft remove"
          + " HOST --offline -i inventory.ini`; use the member's name if the host is no longer in"
          + " the inventory. The NOSPACE alarm (`database space exceeded`) means that a database"
          + " has reached its quota, and etcd rejects writes: run `kubegraft defrag -i"
          + " inventory.ini`. The CORRUPT alarm means that one member's data differs from the"
          + " others': `kubegraft replace HOST HOST -i inventory.ini` rebuilds that member."),
  ETCD_QUORUM_LOST(
      Group.CLUSTER,
      "etcd has lost quorum",
      "More than half of the members must respond, and they don't. Running pods are not"
          + " affected, but nothing can be read or changed through the API. Start the members"
          + " that are down: their data is still on their disks. Don't remove or recreate any"
          + " member. Only if too many of them are permanently lost, run `kubegraft recover -i"
          + " inventory.ini`."),
  RECOVERY(
      Group.CLUSTER,
      "The cluster can't be recovered this way",
      "`kubegraft recover -i inventory.ini` creates a new single-member cluster from what"
          + " survives of etcd. It does so only if quorum is permanently lost, no other member"
          + " may have newer data, and there is space to copy the data first."),
  ETCD_SEVERAL_CLUSTERS(
      Group.CLUSTER,
      "The etcd members belong to more than one cluster",
      "They report different cluster IDs, so some of them have different data. You must"
          + " decide which cluster is the right one."),
  ETCD_UNFINISHED_MEMBER(
      Group.CLUSTER,
      "etcd has an unfinished member",
      "It was added and never started, or it is still a learner. No other member can be"
          + " added until it is promoted or removed. If its host is part of the plan, the run"
          + " finishes adding it. Otherwise, remove it."),
  ETCD_NAME_TAKEN(
      Group.CLUSTER,
      "Two etcd members would have the same name",
      "Kubespray's files refer to members by name, so each member needs its own."),
  ETCD_TOO_OLD(
      Group.CLUSTER,
      "etcd is too old to add members safely",
      "kubegraft adds members as learners, which don't vote until they have caught up. etcd"
          + " supports learners from version 3.4."),
  ETCD_OTHER(
      Group.CLUSTER,
      "The inventory describes a different etcd cluster",
      "No host of its etcd group is a member of the live etcd. Adding these hosts would "
          + "create a second etcd cluster."),
  ETCD_QUORUM(
      Group.CLUSTER,
      "etcd would lose quorum during the change",
      "kubegraft simulates the change member by member. At every moment enough members "
          + "must be able to vote."),
  ETCD_EVEN(
      Group.CLUSTER,
      "etcd would have an even number of members",
      "Four members tolerate one failure, just like three, but need three votes instead "
          + "of two. `--accept-even` allows it."),
  ENDPOINT(
      Group.CLUSTER,
      "The control plane endpoint is missing or unreachable",
      "Control planes can only be added to a cluster with an endpoint that can point to any"
          + " of them: a name in DNS or /etc/hosts, or a virtual IP. A plain `kubeadm init` sets"
          + " none; `kubegraft endpoint` sets one everywhere. A host can't reach an endpoint that"
          + " is missing from its NO_PROXY, or whose name cloud-init removes from /etc/hosts."),
  ETCD_STACKED(
      Group.CLUSTER,
      "The change conflicts with stacked etcd",
      "With stacked etcd, each control plane has its own etcd member, and the two are added"
          + " and removed together. The message says what conflicts with that."),
  ETCD_CA_KEY(
      Group.CLUSTER,
      "The etcd CA key was not found",
      "New members and control planes need certificates. They are signed with ca-key.pem on"
          + " an etcd host, which also needs openssl."),
  ETCD_LEFTOVER(
      Group.CLUSTER,
      "The host has etcd member data",
      "Someone may need this data. kubegraft never starts a member on old data, and never"
          + " deletes it. Find out which cluster it belongs to. If no one needs it, move it to"
          + " another directory."),
  CONTROL_PLANES_GONE(
      Group.CLUSTER,
      "No live control plane is in the inventory",
      "Its kube_control_plane group names none of the cluster's current control planes."),
  CLOCK_UNKNOWN(
      Group.CLUSTER,
      "The clocks can't be compared",
      "kubegraft compares a new host's clock with that of the control plane through which"
          + " it reads the cluster. That control plane could not be checked."),
  CERTIFICATES_EXPIRED(
      Group.CLUSTER,
      "Certificates have expired",
      "kubeadm's certificates are valid for one year. After that, clients fail with `x509:"
          + " certificate has expired or is not yet valid`, and a restarted kubelet starts no"
          + " pods. `kubegraft certs` lists the certificates over SSH, and `kubegraft certs"
          + " renew` recovers the cluster."),
  CERTIFICATE_CLOCK(
      Group.CLUSTER,
      "Clock skew is too large for certificates",
      "A host with a wrong clock treats valid certificates as expired. kubegraft signs"
          + " nothing for a host whose clock differs from this machine's by more than 5 minutes."
          + " Correct the clock first: a renewal may then be unnecessary."),
  COMPONENTS_DIFFER(
      Group.CLUSTER,
      "kubeadm-config differs from what is running",
      "kubeadm generates a new control plane's static pods from ConfigMap"
          + " kube-system/kubeadm-config. If that differs from the running control planes, the"
          + " new one would behave differently."),
  SECOND_MANIFEST(
      Group.CLUSTER,
      "Two files define the same static pod",
      "A kubelet reads every file in /etc/kubernetes/manifests whose name does not start"
          + " with a dot, including backups. If two define the same pod, it runs one, so a change"
          + " to the other may have no effect."),
  VERSION_SKEW(
      Group.CLUSTER,
      "The version skew is not supported",
      "A kubelet must not be newer than an API server, and at most three minor versions "
          + "older (two before 1.28). Control planes must be within one minor version of each "
          + "other."),
  UPGRADE_REFUSED(
      Group.CLUSTER,
      "The cluster is not ready for an upgrade",
      "An upgrade needs every control plane, a release of each intermediate minor version,"
          + " and no unfinished change. `kubegraft fetch` downloads releases."),
  REMOVED_API(
      Group.CLUSTER,
      "Clients or stored objects may still use an API that the upgrade removes",
      "Each API server reports which deprecated APIs were requested since it started (the"
          + " metric `apiserver_requested_deprecated_apis`), but not by which client: it may be"
          + " Kubernetes' own garbage collector. Update the clients, then continue with"
          + " `--accept-removed-api GROUP/VERSION`."),
  NOT_SUPPORTED(
      Group.CLUSTER,
      "kubegraft does not support this yet",
      "The message shows what is not supported. Kubespray or kubeadm can usually do it."),
  NODE_REINSTALLED(
      Group.JOINING,
      "A node's host was reinstalled",
      "The Node still exists, but its host has no Kubernetes configuration. `kubegraft apply` deletes the Node and joins the host again, if it is the same machine and nothing depends on its data. Otherwise use `kubegraft replace HOST HOST --offline`."),
  HOST_ROLE_CHANGE(
      Group.JOINING,
      "A node can't change its role",
      "`kubegraft apply` promotes a worker that kube_control_plane lists, and `kubegraft remove HOST --role control-plane` demotes it. Either command finishes an interrupted change."),
  DONOR(
      Group.JOINING,
      "There is no donor, or it can't be read",
      "A new node is copied from its donor: a Ready node with the same role, architecture,"
          + " OS family and container runtime. If no worker is Ready, a worker is copied from a"
          + " control plane. `--donor HOST` selects the donor."),
  NODE_ADDRESSES(
      Group.JOINING,
      "The cluster has no addresses for a new node",
      "Each node gets a block of the pod CIDR, and none is left; or the host's own address"
          + " is in the pod or Service range. Remove a node, widen the range, or give the host"
          + " another address."),
  NODE_NETWORK(
      Group.JOINING,
      "The pod network must be set up for each node",
      "kubegraft does not create per-node BGP peers, route reflectors, or a CNI"
          + " configuration that no DaemonSet writes. Without them, the node's pods have no"
          + " connectivity. Set them up first, or add the host with Kubespray."),
  NODE_PROVIDER_ID(
      Group.JOINING,
      "A new node needs its own provider ID",
      "The donor's kubelet is configured with the ID of its cloud instance. A node with the"
          + " same ID would get that instance's volumes, and be deleted with it. Set the host's"
          + " own ID in its `kubelet_custom_flags`."),
  KUBELET_CLOSED(
      Group.JOINING,
      "Kubelets would block a new control plane",
      "Their systemd unit has `IPAddressDeny`, and its `IPAddressAllow` does not cover the "
          + "new control plane. Its API server could not read logs or run commands in pods. "
          + "The message has the command for each node."),
  HOST_ROOT(
      Group.JOINING,
      "kubegraft can't become root on the host",
      "Log in as root, or as a user with sudo (`-b`)."),
  HOST_SYSTEM(
      Group.JOINING,
      "The host's system differs from its donor's",
      "Binaries and configuration are copied from the donor, so both need the same"
          + " architecture, OS family, SELinux mode and systemd. Calico needs an x86-64-v2 CPU on"
          + " amd64."),
  HOST_LIBC(
      Group.JOINING,
      "The host can't run the donor's binaries",
      "Dynamically linked binaries need the same loader, and a libc at least as new as the"
          + " one they were built for."),
  HOST_LEFTOVER(
      Group.JOINING,
      "The host has files from a cluster",
      "It was a node before, or still is one. kubegraft never changes a node of another "
          + "cluster. If it was a node before, move the old files away first."),
  HOST_FIREWALL(
      Group.JOINING,
      "A host's firewall would block the cluster",
      "Kubespray does not configure firewalls. Disable it as on the other nodes, or open"
          + " the ports that a node needs. firewalld must also trust the pod subnet."),
  HOST_KERNEL(
      Group.JOINING,
      "The kernel is too old, or lacks a feature",
      "A node needs a certain kernel version, modules, settings and cgroup controllers. "
          + "A new kernel needs a reboot, so kubegraft does not install one."),
  HOST_CLOCK(
      Group.JOINING,
      "The host's clock is wrong",
      "Certificates, leases and etcd depend on the time. The allowed skew is 2 seconds."),
  HOST_NAME(
      Group.JOINING,
      "The host's name can't be used",
      "A node name has lower-case letters, digits, `-` and `.`, at most 63 characters, "
          + "and no other node has it."),
  HOST_CLONED(
      Group.JOINING,
      "The machine is a clone of a node",
      "It has the machine-id or the product UUID of a live node. Network plugins and "
          + "hypervisors identify machines by them."),
  PORT_CLOSED(
      Group.JOINING,
      "A host can't reach a port of another host",
      "A firewall drops the packets, or there is no route. Nodes need TCP 6443 of the control planes, control planes need 2379 of etcd and 10250 of all nodes, and etcd members need 2379 and 2380 of each other."),
  HOST_PORTS(
      Group.JOINING,
      "A port that the node needs is in use",
      "Another process listens there. Find out which one, and stop it or change its port."),
  HOST_SIZE(
      Group.JOINING,
      "The machine is too small",
      "It has too few CPUs or too little memory for its role. The limits are those of "
          + "kubeadm and Kubespray."),
  HOST_DISK(
      Group.JOINING,
      "There is too little free space on a disk",
      "Images, pods, binaries and etcd's data need space."),
  HOST_TOOLS(
      Group.JOINING,
      "Commands are missing on the host",
      "A node needs them, and the host's own package manager must install them."),
  HOST_NEEDS(
      Group.JOINING,
      "A file that the donor's configuration uses is missing",
      "kubegraft does not copy it: it belongs to a package or to the operating system."),
  HOST_API(
      Group.JOINING,
      "The host can't reach the API",
      "Look for a missing route or a firewall between the host and the API server."),
  HOST_KUBELET(
      Group.JOINING,
      "The kubelet would register with wrong values",
      "Its name, addresses, labels and taints come from kubelet.env and the kubelet's "
          + "systemd unit, which are copied from the donor."),
  HOST_UNKNOWN(
      Group.JOINING,
      "Something on the host could not be checked",
      "Unknown counts as failed. Run the command in the message to check it yourself."),
  LOCKED(
      Group.BEFORE,
      "Another run is active on this cluster",
      "Only one run at a time can change a cluster. The message shows who started it, and"
          + " when. The lock of a killed run expires after about a minute. `--break-lock` takes"
          + " it over immediately, after asking."),
  NOT_CONFIRMED(
      Group.BEFORE,
      "The run was not confirmed",
      "`apply` prompts before it changes anything, and continues only after `yes`. `--yes`"
          + " skips the prompt."),
  PLAN_CHANGED(
      Group.BEFORE,
      "The cluster has changed since the plan",
      "The message shows what changed. Nothing was done. With `--yes`, or if the new plan"
          + " only has fewer steps, the run continues with the new plan. A saved plan is applied"
          + " exactly as saved or not at all: save a new one."),
  NOT_WELL(
      Group.BEFORE,
      "A health check before a step failed",
      "Right before a step that restarts something, joins a node or changes etcd's "
          + "members, kubegraft checks the cluster's health again. The step was not started."),
  STATE_FOLDER(
      Group.BEFORE,
      "The run can't be saved on disk",
      "Each run saves its plan and events in $XDG_STATE_HOME/kubegraft (or"
          + " ~/.local/state/kubegraft). kubegraft can't write to this directory."),
  MEND_FAILED(
      Group.STEPS,
      "Something on the host could not be fixed",
      "The message shows what was attempted, and the host's output."),
  BALANCER(
      Group.STEPS,
      "The load balancer hook failed",
      "The inventory variable kubegraft_balancer_hook names a command that adds API servers"
          + " to your load balancer and removes them: `COMMAND in|out NODE ADDRESS:PORT`. It runs"
          + " on the machine that runs kubegraft. The message shows its output."),
  VIRTUAL_ADDRESS(
      Group.STEPS,
      "The API's virtual IP can't be shared or released",
      "keepalived or kube-vip moves it between control planes. Two hosts must never hold it"
          + " at once, and the API must respond there before the holder's API server stops. The step rolled back"
          + " its changes."),
  COPY_FAILED(
      Group.STEPS,
      "A file was not copied correctly",
      "After copying, its content, size, owner or mode differs from the original. The usual"
          + " cause is a full disk."),
  TRACES(
      Group.STEPS,
      "A copied file still has the donor's name or address",
      "kubegraft replaces the donor's name and addresses in copied files, then searches "
          + "for any that are left. It found some, so it wrote nothing."),
  PACKAGE(
      Group.STEPS,
      "The package manager can't install the donor's packages",
      "kubegraft installs only the same versions as on the donor, because no other "
          + "version was tested in this cluster."),
  PACKAGE_BUSY(
      Group.STEPS,
      "The host's package manager is locked",
      "A new machine often installs updates in its first minutes. kubegraft waits up to 20"
          + " minutes for that. When the other process has finished, `kubegraft apply -i"
          + " inventory.ini` resumes."),
  UPGRADE(
      Group.STEPS,
      "An upgraded component did not start",
      "It was rolled back: kubeadm restores the old static pods, and kubegraft the old"
          + " kubelet, containerd or CoreDNS. The message shows why it failed. The same command"
          + " resumes the upgrade."),
  UPGRADE_ETCD(
      Group.STEPS,
      "An etcd member was not upgraded",
      "No further member is touched, and the message says which version this one runs. The"
          + " same command retries; `--keep etcd` upgrades only Kubernetes. Members of two minor"
          + " versions work together in the meantime."),
  UPGRADE_WORKLOADS(
      Group.STEPS,
      "A workload has fewer ready pods than before a drain",
      "The upgrade touches no further node, because the next drain could evict the last"
          + " ones. The same command waits again, and then resumes."),
  UPGRADE_CHECK(
      Group.STEPS,
      "Your health check failed",
      "The `--health-check` command exited with a non-zero status. Nothing further is"
          + " touched. The same command runs the check again, and then resumes."),
  IMAGES(
      Group.STEPS,
      "Images are missing on the host",
      "No pod can start without them. They could be neither copied from the donor nor pulled."),
  JOIN(
      Group.STEPS,
      "kubeadm join failed",
      "The message shows kubeadm's output. Run `kubegraft apply -i inventory.ini` again: it"
          + " detects what kubeadm has already done, and resumes from there."),
  NODE_NOT_READY(
      Group.STEPS,
      "The new node did not pass its checks",
      "A new node must be Ready, have its labels and taints, and run every DaemonSet's "
          + "pod. Until then it keeps the taint kubegraft.io/grafting, so that no other pods "
          + "are scheduled on it. A DaemonSet whose pods are ready on no node is ignored. For "
          + "any other one, `--accept-daemonset NAMESPACE/NAME` allows new nodes without its "
          + "pod."),
  TRIAL(
      Group.STEPS,
      "The node failed its smoke test",
      "Before a node accepts workloads, a pod on it resolves a name and connects to the API"
          + " and to a pod on another node, including with a full-size packet, and every API"
          + " server connects to its kubelet. A check that fails only on this node keeps it"
          + " tainted, or cordoned in an upgrade. The message names the blocked path: open it,"
          + " and run the same command again. `--skip-smoke-test` continues without the test."),
  TRIAL_REFUSED(
      Group.STEPS,
      "The cluster rejects the smoke test pod",
      "A webhook, a policy or a quota does not admit the pod `kubegraft-trial-…` in"
          + " kube-system. It runs the pause image, meets the `restricted` Pod Security Standard,"
          + " and has the label `app.kubernetes.io/name=kubegraft-trial`. Allow it, or continue"
          + " with `--skip-smoke-test`."),
  NO_DAEMONSET(
      Group.STEPS,
      "There is no DaemonSet with that name",
      "`--accept-daemonset` expects NAMESPACE/NAME of a DaemonSet in the cluster."),
  CERTIFICATE_REQUEST(
      Group.STEPS,
      "A certificate request is waiting for approval",
      "The kubelet has requested its serving certificate, and no one has approved the"
          + " request. With `--approve-serving-csr`, kubegraft approves it."),
  CERTIFICATE_RENEWAL(
      Group.STEPS,
      "A certificate can't be renewed",
      "A renewal needs the old certificate and its key, openssl on the host, and a valid CA"
          + " whose key is on a control plane or an etcd host. Until a new certificate is"
          + " verified, the old file is kept next to it, with the suffix `.kubegraft-old`."),
  ROTATION(
      Group.STEPS,
      "A rotation can't start or continue, or blocks another change",
      "A CA or a key is replaced in three rounds: trust both, use one, drop the other. No"
          + " round starts before the previous one is finished everywhere. Until the rotation is"
          + " finished, hosts differ in what they trust, so none can be added or upgraded."
          + " ConfigMap `kube-system/kubegraft-rotate-…` records its progress."),
  BACKUP(
      Group.STEPS,
      "A backup was not written",
      "A backup is complete only after it was test-restored on a member's host and compared"
          + " with the live data. Until then it has a temporary name, and no older backup is"
          + " deleted."),
  BACKUP_FILE(
      Group.BEFORE,
      "A backup can't be opened",
      "The password or key is wrong, or the file is corrupt or not a kubegraft backup. The"
          + " whole file is checked before any host is contacted. `gpg --decrypt FILE | tar -t`"
          + " gives a second opinion."),
  CREATE(
      Group.STEPS,
      "A new cluster did not come up",
      "The message has the output of the component that failed. Fix the cause, such as a misspelt flag in the inventory, and run the same command: it keeps the CAs and etcd's data. To start again, run kubegraft reset."),
  RESTORE(
      Group.STEPS,
      "A backup can't be restored",
      "The backup is staged on every member before anything stops. The previous data is"
          + " moved aside, and never deleted. After an interruption the same command resumes,"
          + " even while all etcd members are stopped."),
  DEFRAG(
      Group.STEPS,
      "etcd's database can't be shrunk",
      "Defragmentation writes a second copy of a member's database, and frees only the"
          + " space that no object uses. If live objects fill the quota, delete some or raise the"
          + " quota."),
  ETCD_REBUILD(
      Group.STEPS,
      "An etcd member can't be rebuilt",
      "`replace HOST HOST` resyncs a member whose data is lost, corrupt or inconsistent"
          + " from the others. All others must be healthy, have the same data, and form a quorum"
          + " without it."),
  REBOOT(
      Group.STEPS,
      "A host was not rebooted, or did not come back",
      "A host reboots only if it can come back and the cluster can tolerate its absence."
          + " The first failure stops the run, and that node stays cordoned. ConfigMap"
          + " `kube-system/kubegraft-reboot` records which hosts are done."),
  RECONFIGURE(
      Group.STEPS,
      "A setting was refused, or was rolled back",
      "The component's own binary checks a new setting, and one host tries it first. A host that fails restores its old files,"
          + " even if kubegraft is killed or the host reboots. Fix or remove the variable, or skip it with `--only`."),
  ETCD_CERTIFICATES(
      Group.STEPS,
      "etcd certificates are missing or wrong",
      "Each member and each control plane has its own certificates and keys, with the "
          + "file names that Kubespray uses."),
  ETCD_SNAPSHOT(
      Group.STEPS,
      "There is no valid snapshot of etcd",
      "kubegraft takes and checks a snapshot before it changes etcd's members. Without a "
          + "valid one it changes nothing."),
  ETCD_PREFLIGHT(
      Group.STEPS,
      "A host can't become an etcd member",
      "Before kubegraft adds a member, it tests the host's disk, its free space, and the "
          + "connections to and from the other members and the API servers."),
  ETCD_LEARNER(
      Group.STEPS,
      "A new etcd member did not catch up",
      "It was added as a learner, so quorum is unchanged. kubegraft removed it again where"
          + " possible."),
  ETCD_PROMOTE(
      Group.STEPS,
      "A new etcd member can't be promoted",
      "It stays a learner, and does not vote, until the problem is fixed."),
  ETCD_REMOVAL(
      Group.STEPS,
      "An etcd member was not removed",
      "kubegraft removes a member only while the others have quorum without it, and deletes"
          + " its data only when its ID is no longer in the member list."),
  ETCD_LIST(
      Group.STEPS,
      "The etcd member list on a host is out of date",
      "/etc/etcd.env lists the members for the next start of etcd."),
  KUBEADM_CONFIG(
      Group.STEPS,
      "kubeadm-config can't be changed",
      "Every later join uses ConfigMap kube-system/kubeadm-config."),
  API_SERVER_UPDATE(
      Group.STEPS,
      "An API server was not updated",
      "Its certificate or its list of etcd members is out of date. If it did not start with"
          + " the new configuration, kubegraft rolled back to the old one."),
  PROXY(
      Group.STEPS,
      "A worker's local proxy was not updated",
      "kubelet and kube-proxy reach the API servers through it."),
  NODE_FILE(
      Group.STEPS,
      "A file on the node is missing or wrong",
      "kubegraft has just written it, or needs it. Another process may have changed it."),
  REMOVAL(
      Group.BEFORE,
      "A node can't be removed",
      "kubegraft removes only the hosts that you name, and never the last control plane. It"
          + " must log in to the host to stop what runs there; `--offline` removes a dead host."),
  STILL_NEEDED(
      Group.BEFORE,
      "Something still depends on a host that is to be removed",
      "A PersistentVolume is stored on it, or a workload or the control plane endpoint"
          + " refers to its name or address. Move the data, or change the setting, first."
          + " `--accept-volume-loss` and `--accept-references` continue anyway; a dead host needs"
          + " them too."),
  NO_ROOM(
      Group.BEFORE,
      "There is no capacity for the pods of the nodes to be removed",
      "The pods request more CPU or memory than is free on the other nodes, or no other"
          + " node matches their selectors and tolerations. They would stay Pending."),
  LAST_REPLICA(
      Group.STEPS,
      "The run stopped to keep an application up",
      "A workload with two or more replicas would have lost its last ready pod, or pods that the run "
          + "disturbed are not ready again. No further node is disturbed. Find out why the pods are "
          + "not ready, then run the same command again. `--accept-downtime NAMESPACE/NAME` continues "
          + "without that workload or Service; `--drain-timeout` waits longer."),
  REGRESSION(
      Group.STEPS,
      "Something that worked before the run no longer works",
      "A cluster check that passed before the run fails after a change, or can no longer run. No "
          + "further host is changed. Fix the cause or roll the change back, then run the same "
          + "command again. To accept the cluster as it is, delete the ConfigMap "
          + "`kube-system/kubegraft-checks`."),
  UNSTABLE(
      Group.STEPS,
      "A component does not stay up",
      "A kubelet, container runtime, etcd member or static pod must run as the same process for five "
          + "seconds after a restart, and again at the end of the run. A kubelet reads some settings "
          + "only when it starts, so the cause may be an old change on the host, such as swap or an "
          + "edited configuration file. No further node is disturbed."),
  DRAIN(
      Group.STEPS,
      "A node can't be drained",
      "Either pods would be lost because they have no controller or have data in emptyDir"
          + " volumes: kubegraft needs the same options as `kubectl drain` for those. Or pods did"
          + " not terminate in time: the message gives the reason for each, such as a"
          + " PodDisruptionBudget or a finalizer. The node stays cordoned until you run `kubectl"
          + " uncordon NODE`; an upgrade uncordons it automatically."),
  RELEASE_SITE(
      Group.RELEASES,
      "A Kubernetes release can't be fetched",
      "The site does not respond, has no such version, or lacks a file. The message shows"
          + " the exact URL. `fetch` has options for mirrors, and `upgrade` uses those in the"
          + " inventory; HTTPS_PROXY, HTTP_PROXY and NO_PROXY are respected. For a mirror with a"
          + " certificate from a private CA, add that CA to this machine's trust store, or name"
          + " its file in SSL_CERT_FILE."),
  RELEASE_CHECKSUM(
      Group.RELEASES,
      "A fetched file has the wrong checksum",
      "Its checksum differs from the published one, so the file was deleted. A mirror or a"
          + " proxy may have an old or incomplete copy."),
  RELEASE_NODE(
      Group.RELEASES,
      "A node does not have this release",
      "`fetch --from-node` needs a control plane whose kubelet, kubeadm, kubectl and images have the"
          + " version. Its containerd must still have the layers of these images: with"
          + " `discard_unpacked_layers` it may have deleted them."),
  RELEASE_FOLDER(
      Group.RELEASES,
      "Fetched files can't be saved",
      "The `--into` directory is not writable, or its disk has too little free space."),
  DEFECT(
      Group.ELSE,
      "A bug in kubegraft",
      "An unexpected error. Please report it with the lines below it.");

  private final Group group;
  private final String title;
  private final String more;

  Code(Group group, String title, String more) {
    this.group = group;
    this.title = title;
    this.more = more;
  }

  /// Where it belongs.
  public enum Group {
    TYPED("Command line and inventory"),
    REACHING("Connections to hosts"),
    CLUSTER("The cluster"),
    JOINING("New hosts"),
    BEFORE("Before a run"),
    STEPS("Steps"),
    RELEASES("Kubernetes releases"),
    ELSE("Other");

    private final String title;

    Group(String title) {
      this.title = title;
    }

    public String title() {
      return title;
    }
  }

  /// As it is shown: `KG-ETCD-LEFTOVER`.
  public String id() {
    return "KG-" + name().replace('_', '-');
  }

  public Group group() {
    return group;
  }

  /// What it is, in a few words.
  public String title() {
    return title;
  }

  /// What it means and what to think of.
  public String more() {
    return more;
  }

  /// By what is shown of it, in whatever case, with or without `KG-`.
  public static Optional<Code> of(String id) {
    String name = id.strip().toUpperCase(Locale.ROOT).replaceFirst("^KG-", "");
    return Arrays.stream(values()).filter(code -> code.id().equals("KG-" + name)).findFirst();
  }
}
