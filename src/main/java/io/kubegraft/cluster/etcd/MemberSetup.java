package io.kubegraft.cluster.etcd;

import java.util.Optional;

/// How a host has the program of its etcd service.
///
/// @param architecture as Go has it, such as `amd64`
/// @param foreign why the program can't simply be replaced: `is from the package etcd-server`
/// @param freeKib where releases are kept
/// @param servesV2 whether version 2 of its API is on, now or after a restart
public record MemberSetup(
    String architecture, Optional<String> foreign, long freeKib, boolean servesV2) {}
