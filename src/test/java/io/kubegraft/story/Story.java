package io.kubegraft.story;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Path;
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

  /// Without one of these the story is reported as not run.
  Need[] needs() default {};

  enum Need {
    ADDONS("the images in " + Lab.ADDONS + "; see lab/README.md#real-add-ons"),
    OWN_KERNEL("an x86_64 Debian machine; see lab/README.md#hosts-with-their-own-kernel");

    final String description;

    Need(String description) {
      this.description = description;
    }

    boolean isMet() {
      return switch (this) {
        case ADDONS -> Lab.addonDirectory().isPresent();
        case OWN_KERNEL ->
            System.getProperty("os.arch").equals("amd64")
                && LocalProgram.read(Path.of("/etc/os-release"))
                    .lines()
                    .anyMatch("ID=debian"::equals);
      };
    }
  }
}
