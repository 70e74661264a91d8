# For dist/make.
%global _build_id_links none
%global _binary_payload w6.zstdio
%global _binary_filedigest_algorithm 8
%global _buildhost kubegraft
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1
%global source_date_epoch_from_changelog 0
%global __os_install_post %{nil}

Name: kubegraft
Version: %{release_version}
Release: 1
Summary: Change live Kubernetes clusters over SSH
License: Apache-2.0 AND MIT AND GPL-2.0-only WITH Classpath-exception-2.0
# Its Java provides nothing to others, and what that would require is for a desktop.
AutoReqProv: no
Recommends: openssh-clients
Suggests: ansible-core

%description
Adds, removes, replaces and upgrades workers, control planes and etcd members
of a cluster in service, from its Ansible inventory. Brings its own Java.

%install
cp -a "%{files_from}/." "%{buildroot}"
mv "%{buildroot}/usr/share/zsh/vendor-completions" "%{buildroot}/usr/share/zsh/site-functions"

%files
%defattr(-,root,root,-)
/usr/bin/kubegraft
/usr/lib/kubegraft
/usr/share/bash-completion/completions/kubegraft
/usr/share/fish/vendor_completions.d/kubegraft.fish
/usr/share/zsh/site-functions/_kubegraft
/usr/share/man/man1/kubegraft*
/usr/share/doc/kubegraft
