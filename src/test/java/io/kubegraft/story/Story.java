package io.kubegraft.story;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// A class of tests that runs on the lab.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(OnLab.class)
@interface Story {
  /// About how long it takes on a slow machine. Shards are balanced by this.
  int minutes();

  /// A regular expression: it is found in the paths of the files whose changes concern the story.
  /// Empty for the chains, which every file concerns.
  String covers() default "";

  /// Whether it needs the images in `KUBEGRAFT_LAB_ADDONS`. Without them it is reported as not run.
  boolean needsAddons() default false;
}
