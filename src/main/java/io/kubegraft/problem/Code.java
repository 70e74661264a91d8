package io.kubegraft.problem;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// What kinds of things go wrong. The code of each is stable: documents, scripts and people refer
/// to it. docs/problems.md is made from this list.
public enum Code {
  INPUT(
      Group.TYPED,
      "The command line is wrong",
      "An option, an argument or a file that it names is wrong or missing. No host was "
          + "contacted. `kubegraft COMMAND --help` lists the options."),
  OUTPUT(
      Group.TYPED,
      "The output can't be written",
      "Standard output, or the file that was named, can't be written to, usually because the "
          + "disk is full. A run continues all the same: `kubegraft runs` shows the folder with "
          + "its events. A pipe that its reader has closed, as `head` does, is no problem."),
  INVENTORY(
      Group.TYPED,
      "The inventory can't be used",
      "A file of the inventory can't be read the way Ansible reads it, or a value in it "
          + "is impossible. The message shows file and line. No host was contacted."),
  INVENTORY_CONTRADICTS(
      Group.TYPED,
      "A variable contradicts the live cluster",
      "apply does not upgrade the cluster: it sets up new nodes like the existing "
          + "ones. So it refuses a variable that asks for another version, network or runtime. "
          + "Set the variable to what the cluster has, or change the cluster first."),
  ADDRESS_UNKNOWN(
      Group.TYPED,
      "The node's address is not clear",
      "The cluster knows a node by one address. Kubespray takes `ip`, otherwise "
          + "`access_ip`, otherwise the address of the default route. Here that address is "
          + "unknown, or the host does not have it. Set `ip` in the inventory (and `ip6` in "
          + "dual-stack clusters)."),
  ADDRESS_TAKEN(
      Group.TYPED,
      "The host's address or name belongs to a live node",
      "Two machines with one address, or one machine with two names, would replace each "
          + "other in the cluster. Correct the inventory or the machine."),
  SSH_UNREACHABLE(
      Group.REACHING,
      "A host can't be reached over SSH",
      "Its name is not found, it refuses the connection, there is no route, or it does "
          + "not answer in time. A host that is switched off looks the same. Check "
          + "`ansible_host`, `ansible_port` and the jump host in the inventory."),
  SSH_NO_WAY_ON(
      Group.REACHING,
      "A port can't be reached from a host",
      "The SSH connection to the host works. From there, a port of another host or of "
          + "the host itself refuses the connection or does not answer."),
  SSH_HOST_KEY_UNKNOWN(
      Group.REACHING,
      "A host's key is not in known_hosts",
      "kubegraft never accepts an unknown key by itself. Compare the fingerprint with "
          + "the one on the host's console, then add the key with `kubegraft trust HOST`."),
  SSH_HOST_KEY_CHANGED(
      Group.REACHING,
      "A host's key differs from the one in known_hosts",
      "The host was reinstalled, or another machine answers at its address. Find out "
          + "which before you remove the old key."),
  SSH_LOGIN(
      Group.REACHING,
      "SSH login failed",
      "The host accepted no key and no password. The message shows which were tried, and "
          + "for which user."),
  SUDO(
      Group.REACHING,
      "sudo failed on a host",
      "sudo refused, or needs a password that is missing or wrong. `-b` uses sudo, `-K` "
          + "asks for its password."),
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
      "The network, the host or its sshd closed it. Run `kubegraft apply -i inventory.ini` again: it "
          + "finds what the step has already done, and continues from there."),
  INTERRUPTED(
      Group.REACHING,
      "kubegraft was interrupted",
      "Someone pressed Ctrl-C, or the process was terminated. kubegraft finishes the "
          + "current step where that is possible. Run `kubegraft apply -i inventory.ini` again to continue."),
  CLUSTER_UNREACHABLE(
      Group.CLUSTER,
      "No control plane of the inventory answers",
      "kubegraft reads the cluster over SSH, through the first control plane with an API "
          + "server that answers. None does: the hosts can't be reached, or their API servers "
          + "are not running."),
  CLUSTER_UNREADABLE(
      Group.CLUSTER,
      "The cluster can't be read",
      "An answer did not come, or is not what kubegraft expected."),
  API_NOT_READY(
      Group.CLUSTER,
      "An API server is not ready",
      "Before kubegraft changes anything, every API server that the run needs must "
          + "answer /readyz with ok. Unknown counts as not ready."),
  API_REFUSED(
      Group.CLUSTER,
      "The Kubernetes API refused a request",
      "Usual reasons are an admission webhook, a quota or missing permissions. The "
          + "message shows the server's answer."),
  ETCD_UNHEALTHY(
      Group.CLUSTER,
      "etcd is not healthy",
      "Before kubegraft changes control planes or etcd members, all members must answer, have the"
          + " same leader and belong to one cluster: adding a member while another one is down can"
          + " cost etcd its quorum. Workers can be added as long as etcd has its quorum. If a"
          + " member is down, switch on its host. If the host is dead: `kubegraft remove HOST"
          + " --offline -i inventory.ini`, or the same with MEMBER instead of HOST where the inventory has no such"
          + " host any more. The alarm NOSPACE means that a database has reached its quota, and"
          + " etcd accepts no writes: `etcdctl compact REVISION`, `etcdctl defrag --cluster`,"
          + " `etcdctl alarm disarm`. The alarm CORRUPT means that one member's data differ from"
          + " the others': remove that member, add it again, and disarm the alarm."),
  ETCD_QUORUM_LOST(
      Group.CLUSTER,
      "etcd has lost its quorum",
      "More than half of its members must answer, and they don't. Running pods continue, "
          + "but nothing can be read or changed through the API. Start the members that are "
          + "down: their data is still on their disks. Don't remove or re-create any member. Only "
          + "if too many of them are lost for good: `kubegraft recover -i inventory.ini`."),
  RECOVERY(
      Group.CLUSTER,
      "The cluster can't be recovered this way",
      "`kubegraft recover -i inventory.ini` makes a new cluster of one member from what is left of etcd. It does "
          + "so only if the quorum is lost for good, if nothing speaks for another member with "
          + "newer data, and if there is room for a copy of the data first."),
  ETCD_SEVERAL_CLUSTERS(
      Group.CLUSTER,
      "etcd's members belong to more than one cluster",
      "They answer with different cluster IDs, so some of them have other data. You must "
          + "decide which cluster is the right one."),
  ETCD_UNFINISHED_MEMBER(
      Group.CLUSTER,
      "etcd has an unfinished member",
      "It was added and never started, or it is still a learner without a vote. No other "
          + "member can be added until it is finished or removed. If its host is part of the "
          + "plan, the run finishes it. Otherwise remove it."),
  ETCD_NAME_TAKEN(
      Group.CLUSTER,
      "Two etcd members would have the same name",
      "Kubespray's files refer to members by name, so each member needs its own."),
  ETCD_TOO_OLD(
      Group.CLUSTER,
      "etcd is too old to add members safely",
      "kubegraft adds members as learners, which have no vote until they have all data. "
          + "etcd supports learners from version 3.4."),
  ETCD_OTHER(
      Group.CLUSTER,
      "The inventory names another etcd",
      "No host of its etcd group is a member of the live etcd. Adding these hosts would "
          + "create a second etcd cluster."),
  ETCD_QUORUM(
      Group.CLUSTER,
      "etcd would lose its quorum during the change",
      "kubegraft simulates the change member by member. At every moment enough members "
          + "must be able to vote."),
  ETCD_EVEN(
      Group.CLUSTER,
      "etcd would have an even number of members",
      "Four members tolerate one failure, just like three, but need three votes instead "
          + "of two. `--accept-even` allows it."),
  ENDPOINT(
      Group.CLUSTER,
      "The API has no address of its own, or a host would not reach it",
      "Control planes can only be added to a cluster whose API has an address that can lead to any "
          + "of them: a name in DNS or in /etc/hosts, or a virtual address. A plain `kubeadm init` "
          + "sets none. `kubegraft endpoint` puts one everywhere. A host does not reach an address "
          + "that its NO_PROXY lacks, or whose name cloud-init takes out of /etc/hosts."),
  ETCD_STACKED(
      Group.CLUSTER,
      "kubeadm runs this cluster's etcd (stacked etcd)",
      "There each control plane has its own etcd member: both come and go together. Something here "
          + "does not fit that, and the message says what."),
  ETCD_CA_KEY(
      Group.CLUSTER,
      "The key that signs etcd's certificates was not found",
      "New members and control planes need certificates. These are signed with "
          + "ca-key.pem on the host of an etcd member, which also needs openssl."),
  ETCD_LEFTOVER(
      Group.CLUSTER,
      "The host has data of an etcd member",
      "Someone may need this data. kubegraft never starts a member on old data and never "
          + "deletes any. Find out which cluster it belongs to. If nobody needs it, move it to "
          + "another folder."),
  CONTROL_PLANES_GONE(
      Group.CLUSTER,
      "No live control plane is in the inventory",
      "Its kube_control_plane group names none of the cluster's current control planes."),
  CLOCK_UNKNOWN(
      Group.CLUSTER,
      "The clocks can't be compared",
      "kubegraft compares a new host's clock with the clock of the control plane through "
          + "which it reads the cluster. That host could not be checked."),
  CERTIFICATES_EXPIRED(
      Group.CLUSTER,
      "Certificates have expired",
      "kubeadm's certificates are valid for one year. After that the API can't be used, and a kubelet that restarts starts no pod. `kubegraft certs` lists them over SSH, and `kubegraft certs renew` brings the cluster back."),
  CERTIFICATE_CLOCK(
      Group.CLUSTER,
      "A clock is too wrong for certificates",
      "A host whose clock is wrong takes good certificates for expired ones. kubegraft signs nothing for a host whose clock differs from this machine's by more than 5 minutes. Set the clock that is wrong: no renewal may be needed then."),
  COMPONENTS_DIFFER(
      Group.CLUSTER,
      "kubeadm-config differs from what is running",
      "kubeadm writes a new control plane's static pods from ConfigMap "
          + "kube-system/kubeadm-config. Where it differs from the running control planes, the "
          + "new one would behave differently."),
  SECOND_MANIFEST(
      Group.CLUSTER,
      "Two files describe the same static pod",
      "A kubelet reads every file in /etc/kubernetes/manifests whose name does not begin with a "
          + "dot, a backup too. Of two for the same pod it runs one, so a change of the other may "
          + "have no effect."),
  VERSION_SKEW(
      Group.CLUSTER,
      "The versions don't fit together",
      "A kubelet must not be newer than an API server, and at most three minor versions "
          + "older (two before 1.28). Control planes must be within one minor version of each "
          + "other."),
  UPGRADE_REFUSED(
      Group.CLUSTER,
      "The cluster can't be upgraded as it is",
      "An upgrade needs every control plane, releases for each minor version on the way, and no "
          + "change that is not finished. `kubegraft fetch` downloads releases."),
  REMOVED_API(
      Group.CLUSTER,
      "Clients or stored objects may still use an API that the upgrade removes",
      "Each API server tells which deprecated APIs were asked for since it started (the metric "
          + "`apiserver_requested_deprecated_apis`), but not by whom: it may be Kubernetes' own garbage "
          + "collector. Update the clients, then continue with `--accept-removed-api GROUP/VERSION`."),
  NOT_SUPPORTED(
      Group.CLUSTER,
      "kubegraft does not support this yet",
      "The message shows what is not supported. Kubespray or kubeadm can usually do it."),
  HOST_ROLE_CHANGE(
      Group.JOINING,
      "A live node would change its role",
      "kubegraft does not turn a live worker into a control plane. Remove the worker "
          + "from the cluster, then add the host again as a control plane."),
  DONOR(
      Group.JOINING,
      "There is no donor, or it can't be read",
      "A new node is copied from its donor: a Ready node with the same role, "
          + "architecture, OS family and container runtime. A worker is copied from a control "
          + "plane where no worker is Ready. `--donor HOST` selects one."),
  NODE_ADDRESSES(
      Group.JOINING,
      "The cluster has no addresses for a new node",
      "Each node gets a block of the pod range for its pods, and none is left; or the host's "
          + "own address lies in the range of pods or Services. Remove a node, widen the range, "
          + "or give the host another address."),
  NODE_NETWORK(
      Group.JOINING,
      "The pod network must be set up for each node",
      "BGP peers of one node, route reflectors, and a CNI configuration that no DaemonSet "
          + "writes are not made by kubegraft. Without them the node's pods reach nobody. "
          + "Set them up first, or add the host with Kubespray."),
  NODE_PROVIDER_ID(
      Group.JOINING,
      "A new node needs a provider ID of its own",
      "The donor's kubelet is told which machine of the cloud it runs on. A node with the "
          + "same ID would get that machine's volumes, and be deleted with it. Set "
          + "the host's own ID in its `kubelet_custom_flags`."),
  KUBELET_CLOSED(
      Group.JOINING,
      "Kubelets would shut a new control plane out",
      "Their systemd unit has `IPAddressDeny`, and its `IPAddressAllow` does not cover the "
          + "new control plane. Its API server could not read logs or run commands in pods. "
          + "The message has the command for each node."),
  HOST_ROOT(
      Group.JOINING,
      "kubegraft has no root rights on the host",
      "Log in as root, or as a user with sudo (`-b`)."),
  HOST_SYSTEM(
      Group.JOINING,
      "The host's system differs from its donor's",
      "Programs and settings are copied from the donor, so both need the same "
          + "architecture, OS family, SELinux mode and systemd."),
  HOST_LIBC(
      Group.JOINING,
      "The host can't run the donor's programs",
      "Programs that are not statically linked need the same loader, and a libc at least "
          + "as new as the one they were built for."),
  HOST_LEFTOVER(
      Group.JOINING,
      "The host has files of a cluster",
      "It was a node before, or still is one. kubegraft never changes a node of another "
          + "cluster. If it was a node before, move the old files away first."),
  HOST_FIREWALL(
      Group.JOINING,
      "The host has a firewall that its donor does not have",
      "Kubespray does not configure firewalls. Switch it off as on the other nodes, or "
          + "open the ports that a node needs."),
  HOST_KERNEL(
      Group.JOINING,
      "The kernel is too old, or lacks something",
      "A node needs a certain kernel version, modules, settings and cgroup controllers. "
          + "A new kernel needs a reboot, so kubegraft does not install one."),
  HOST_CLOCK(
      Group.JOINING,
      "The host's clock is wrong",
      "Certificates, leases and etcd depend on the time. At most 2 seconds of difference "
          + "are allowed."),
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
  HOST_PORTS(
      Group.JOINING,
      "A port that the node needs is in use",
      "Another program listens there. Find out which one, and stop it or change its port."),
  HOST_SIZE(
      Group.JOINING,
      "The machine is too small",
      "It has too few CPUs or too little memory for its role. The limits are those of "
          + "kubeadm and Kubespray."),
  HOST_DISK(
      Group.JOINING,
      "There is too little free space on a disk",
      "Images, pods, programs and etcd's data need space."),
  HOST_TOOLS(
      Group.JOINING,
      "Commands are missing on the host",
      "A node needs them, and the host's own package manager must install them."),
  HOST_NEEDS(
      Group.JOINING,
      "A file is missing that the donor's configuration uses",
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
      "Unknown counts as not fit. Run the command that is shown to check it yourself."),
  LOCKED(
      Group.BEFORE,
      "Another run is active on this cluster",
      "Only one run at a time can change a cluster. The message shows who runs it, and since "
          + "when. The lock of a run that was killed ends by itself after about a minute. "
          + "`--break-lock` takes it over at once, after asking."),
  NOT_CONFIRMED(
      Group.BEFORE,
      "The run was not confirmed",
      "`apply` asks before it changes anything, and continues only after `yes`. With "
          + "`--yes` it does not ask."),
  PLAN_CHANGED(
      Group.BEFORE,
      "The cluster has changed since the plan",
      "The message shows what changed. Nothing was done. With `--yes`, or where only "
          + "fewer steps are left, the run continues with the new plan. A saved plan is done as "
          + "it was saved or not at all: save a new one."),
  NOT_WELL(
      Group.BEFORE,
      "A health check before a step failed",
      "Right before a step that restarts something, joins a node or changes etcd's "
          + "members, kubegraft checks the cluster's health again. The step was not started."),
  STATE_FOLDER(
      Group.BEFORE,
      "The run can't be saved on disk",
      "Each run saves its plan and its steps in $XDG_STATE_HOME/kubegraft (or "
          + "~/.local/state/kubegraft). kubegraft can't write to this folder."),
  MEND_FAILED(
      Group.STEPS,
      "Something on the host could not be fixed",
      "The message shows what was tried, and the host's answer."),
  BALANCER(
      Group.STEPS,
      "The command for the load balancer failed",
      "The inventory variable kubegraft_balancer_hook names a command that tells your load balancer "
          + "of API servers that come and go: `COMMAND in|out NODE ADDRESS:PORT`. It is run on the "
          + "machine with kubegraft. Its output is shown."),
  VIRTUAL_ADDRESS(
      Group.STEPS,
      "The API's virtual address can't be shared or given up",
      "keepalived or kube-vip moves it between control planes. Two hosts must never have it, and the "
          + "API must answer there when one leaves. The step took back what it had changed."),
  COPY_FAILED(
      Group.STEPS,
      "A file was not copied correctly",
      "After copying, its content, size, owner or mode differs from the original. The "
          + "usual reason is a full disk."),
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
      "Another program uses the host's package manager",
      "A new machine installs updates in its first minutes. kubegraft waits 20 minutes for that. "
          + "When the other program is done, `kubegraft apply -i inventory.ini` continues."),
  UPGRADE(
      Group.STEPS,
      "A program of the new version did not start",
      "The old one runs again: kubeadm puts the old static pods back, and kubegraft the old "
          + "kubelet, containerd or CoreDNS. The message shows why. The same command continues where "
          + "it stopped."),
  UPGRADE_ETCD(
      Group.STEPS,
      "A member of etcd did not get its new version",
      "No further member is touched, and the message says which version this one runs. The same "
          + "command tries again; `--keep etcd` upgrades Kubernetes alone. Members of two minor "
          + "versions work together meanwhile."),
  UPGRADE_WORKLOADS(
      Group.STEPS,
      "A workload has fewer ready pods than before a drain",
      "An upgrade touches no further node then: the next drain could take the last ones. The same "
          + "command waits again, and then continues."),
  UPGRADE_CHECK(
      Group.STEPS,
      "Your own check failed during an upgrade",
      "The command of `--check` ended with another exit status than 0. Nothing further is touched. "
          + "The same command runs the check again, and then continues where it stopped."),
  IMAGES(
      Group.STEPS,
      "Images are missing on the host",
      "No pod can start without them. They could be neither copied from the donor nor pulled."),
  JOIN(
      Group.STEPS,
      "kubeadm join failed",
      "The message shows kubeadm's output. Run `kubegraft apply -i inventory.ini` again: it finds what "
          + "kubeadm has already done, and continues from there."),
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
      "A pod on the node can't do what pods on its siblings can",
      "Before a node takes workloads, a pod there resolves a name and reaches the API and a pod on "
          + "another node, also with a packet of full size, and every API server reaches its "
          + "kubelet. What fails only on this node keeps it tainted, or cordoned in an upgrade. The "
          + "message names the way that is closed: open it, and run the same command again. "
          + "`--skip-trial` goes on without a trial."),
  TRIAL_REFUSED(
      Group.STEPS,
      "The cluster refuses the trial's pod",
      "A webhook, a policy or a quota does not admit the pod `kubegraft-trial-…` in kube-system. It "
          + "runs the pause image, fits Pod Security `restricted`, and has the label "
          + "`app.kubernetes.io/name=kubegraft-trial`. Allow it, or go on with `--skip-trial`."),
  NO_DAEMONSET(
      Group.STEPS,
      "There is no DaemonSet with that name",
      "`--accept-daemonset` expects NAMESPACE/NAME of a DaemonSet in the cluster."),
  CERTIFICATE_REQUEST(
      Group.STEPS,
      "A certificate request is waiting for approval",
      "The kubelet has requested its serving certificate, and nobody has approved the "
          + "request. With `--approve-serving-csr` kubegraft approves it."),
  CERTIFICATE_RENEWAL(
      Group.STEPS,
      "A certificate can't be renewed",
      "A renewal needs the old certificate and its key, openssl on the host, and a valid CA whose key is on a control plane or an etcd host. Until a new certificate is proven, the old file lies beside it, with `.kubegraft-old` at the end of its name."),
  ROTATION(
      Group.STEPS,
      "A rotation can't begin or go on, or is in the way",
      "A CA or a key is replaced in three rounds: all trust both, all use one, the other is dropped. No round begins before the last one is finished everywhere. Until the end hosts differ in what they trust, so none is added or upgraded. The ConfigMap `kube-system/kubegraft-rotate-…` says how far it is."),
  BACKUP(
      Group.STEPS,
      "A backup was not made",
      "A backup counts only after it was restored on a member's host and compared with the live store. Until then it has another name, and no older backup is deleted."),
  BACKUP_FILE(
      Group.BEFORE,
      "A backup can't be opened",
      "The password or key is wrong, or the file is damaged, or it is no backup of kubegraft. The whole file is checked before any host is contacted. `gpg --decrypt FILE | tar -t` gives a second opinion."),
  RESTORE(
      Group.STEPS,
      "A backup can't be restored",
      "Every member gets the backup beside its data before anything stops. The data from before are moved aside, and never deleted. After an interruption the same command continues, also while all of etcd is stopped."),
  DEFRAG(
      Group.STEPS,
      "etcd's store can't be made smaller",
      "Defragmentation writes a second copy of a member's database, and gives back only the space that no object uses. If the objects themselves fill the quota, delete some or raise the quota."),
  ETCD_REBUILD(
      Group.STEPS,
      "A member of etcd can't be built anew",
      "`replace HOST HOST` gives a member whose data are lost, damaged or different the data of the others. All others must be healthy, have the same data, and be a quorum without it."),
  REBOOT(
      Group.STEPS,
      "A host is not rebooted, or has not come back",
      "A host reboots only if it can come back and the cluster can do without it. The first one that fails stops the run, and its node stays cordoned. The ConfigMap `kube-system/kubegraft-reboot` says which hosts are done."),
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
      "It was added as a learner, without a vote, so the quorum is unchanged. kubegraft "
          + "removed it again where that was possible."),
  ETCD_PROMOTE(
      Group.STEPS,
      "A new etcd member can't be promoted",
      "It stays a learner, without a vote, until the problem is fixed."),
  ETCD_REMOVAL(
      Group.STEPS,
      "An etcd member was not removed",
      "kubegraft removes a member only while the others have a quorum without it, and deletes its "
          + "data only when no member has its ID any more."),
  ETCD_LIST(
      Group.STEPS,
      "The list of etcd members on a host is out of date",
      "/etc/etcd.env lists the members for the next start of etcd."),
  KUBEADM_CONFIG(
      Group.STEPS,
      "kubeadm-config can't be changed",
      "Every later join uses ConfigMap kube-system/kubeadm-config."),
  API_SERVER_UPDATE(
      Group.STEPS,
      "An API server was not updated",
      "Its certificate or its list of etcd members is out of date. If it did not start "
          + "with the new configuration, kubegraft restored the old one."),
  PROXY(
      Group.STEPS,
      "A worker's local proxy was not updated",
      "kubelet and kube-proxy reach the API servers through it."),
  NODE_FILE(
      Group.STEPS,
      "A file on the node is missing or wrong",
      "kubegraft has just written it, or needs it. Another program may have changed it."),
  REMOVAL(
      Group.BEFORE,
      "A node can't be removed",
      "kubegraft removes only hosts that are named, and never the last control plane. It has to log"
          + " in to the host, to stop what runs there; `--offline` removes a host that is dead."),
  STILL_NEEDED(
      Group.BEFORE,
      "Something still needs a host that is to be removed",
      "A PersistentVolume lies on it, or a workload or the cluster's endpoint has its name or"
          + " address. Move the data, or change the setting, first. `--accept-volume-loss` and"
          + " `--accept-references` continue without that, also for a host that is dead."),
  NO_ROOM(
      Group.BEFORE,
      "There is no room for the pods of the nodes to be removed",
      "The CPU and memory that the pods request are more than what is free on the other nodes, or "
          + "no node has the labels and taints that they need. They would stay Pending."),
  LAST_REPLICA(
      Group.STEPS,
      "The run stopped to keep an application up",
      "A workload with two or more replicas would have lost its last ready pod, or pods that the run "
          + "disturbed are not ready again. No further node is disturbed. Find out why the pods are "
          + "not ready, then run the same command again. `--accept-downtime NAMESPACE/NAME` continues "
          + "without that workload or Service; `--drain-timeout` waits longer."),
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
      "Either pods would be lost (no controller creates them again, or they have data in emptyDir"
          + " volumes): kubegraft asks for the same options as `kubectl drain`. Or pods did not go"
          + " in time: the message says for each why, such as a PodDisruptionBudget or a finalizer."
          + " The node stays"
          + " cordoned; `kubectl uncordon NODE` undoes that. An upgrade uncordons it by itself."),
  RELEASE_SITE(
      Group.RELEASES,
      "A release of Kubernetes can't be fetched",
      "The site does not answer, has no such version, or lacks a file. The message shows the exact"
          + " address. `fetch` has options for mirrors, and `upgrade` takes those of the inventory; HTTPS_PROXY, HTTP_PROXY and"
          + " NO_PROXY are respected. For a mirror whose certificate a CA of your own has signed,"
          + " add that CA to this machine's, or name its file in SSL_CERT_FILE."),
  RELEASE_CHECKSUM(
      Group.RELEASES,
      "A fetched file is not what was published",
      "Its checksum differs from the one that the site publishes beside it, so the file was"
          + " deleted. A mirror or a proxy may have an old or incomplete copy."),
  RELEASE_NODE(
      Group.RELEASES,
      "A node does not have this release",
      "`fetch --from-node` needs a control plane whose kubelet, kubeadm, kubectl and images have the"
          + " version. Its containerd must still have the layers of these images: with"
          + " `discard_unpacked_layers` it may have deleted them."),
  RELEASE_FOLDER(
      Group.RELEASES,
      "Fetched files can't be saved",
      "The folder that `--into` names can't be written to, or its disk has too little free space."),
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
    RELEASES("Releases of Kubernetes"),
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
