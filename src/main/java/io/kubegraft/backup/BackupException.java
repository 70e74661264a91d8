package io.kubegraft.backup;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.ProblemException;

/// A backup's file, its folder or its key can't be used.
public final class BackupException extends ProblemException {
  private static final long serialVersionUID = 1;

  BackupException(Code code, String message, Next next) {
    super(code, message, next);
  }
}
