package io.kubegraft.inventory;

import java.util.List;
import java.util.Map;

/// Refuses what came along with a value that is asked for here: signs that only look like plain
/// ones, and a comment behind it. Only a secret may have any characters.
record PlainValue(Inventory inventory, String host, String name) {
  void require(Object value) {
    switch (value) {
      case String text -> requireText(text);
      case List<?> list -> list.forEach(this::require);
      case Map<?, ?> map ->
          map.forEach((key, item) -> {
            require(key);
            require(item);
          });
      default -> {}
    }
  }

  private void requireText(String text) {
    if ((!text.contains(" #") && Typography.isPlain(text)) || SecretText.isName(name)) {
      return;
    }
    Origin place = inventory.origin(host, name).orElse(inventory.origin(host));
    // Under [group:vars] all of the line is the value, as with Ansible.
    if (text.contains(" #") && !SourceReader.isYaml(place.file())) {
      throw inventory.wrong(
          host,
          name,
          "is followed by a comment, which would become part of the value",
          "Put the comment on a line of its own, above " + name + ".");
    }
    Typography.in(text)
        .ifPresent(sign -> {
          String what = name + " of " + host + ", " + Typography.shown(text, sign) + ",";
          throw Typography.refusal(sign, what, place, "");
        });
  }
}
