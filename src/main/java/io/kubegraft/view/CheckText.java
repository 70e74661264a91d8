package io.kubegraft.view;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.plan.host.Fitness;
import io.kubegraft.plan.host.FitnessRow;
import io.kubegraft.plan.host.Mend;
import io.kubegraft.plan.host.Verdict;
import io.kubegraft.plan.step.Many;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.HostGroup;
import io.kubegraft.view.text.Json;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Page;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// What `kubegraft check` found.
public final class CheckText {
  private final Look look;
  private final Page page;

  private CheckText(Look look) {
    this.look = look;
    this.page = new Page(look);
  }

  /// What came of one host.
  public sealed interface HostCheck {
    /// Whether nothing is to be done.
    boolean fit();

    /// Whether nothing is in the way that could not be mended.
    boolean passable();
  }

  /// @param mended what was put right, if that was asked for; the rows were made after it
  /// @param notMended why nothing was, where that was asked for and is not to be
  public record Checked(List<FitnessRow> rows, List<Mend> mended, Optional<String> notMended)
      implements HostCheck {
    public Checked {
      rows = List.copyOf(rows);
      mended = List.copyOf(mended);
    }

    public Checked(List<FitnessRow> rows, List<Mend> mended) {
      this(rows, mended, Optional.empty());
    }

    @Override
    public boolean fit() {
      return rows.stream().allMatch(row -> row.verdict().fit());
    }

    @Override
    public boolean passable() {
      return Fitness.unfit(rows).isEmpty();
    }
  }

  public record Unreachable(Problem problem) implements HostCheck {
    @Override
    public boolean fit() {
      return false;
    }

    @Override
    public boolean passable() {
      return false;
    }
  }

  /// Looking or mending broke off on the host.
  public record Failed(Problem problem) implements HostCheck {
    @Override
    public boolean fit() {
      return false;
    }

    @Override
    public boolean passable() {
      return false;
    }
  }

  /// A host that is part of a cluster already.
  ///
  /// @param what what it is, and of whose cluster
  /// @param fit whether that is as it should be, so that there is nothing to check
  /// @param next none where nothing is to be done
  public record InCluster(String what, boolean fit, Next next) implements HostCheck {
    @Override
    public boolean passable() {
      return fit;
    }
  }

  /// @param hosts by inventory name
  public static String render(Map<String, HostCheck> hosts, Look look) {
    return new CheckText(look).check(hosts);
  }

  private String check(Map<String, HostCheck> hosts) {
    var all = List.copyOf(counted(hosts).entrySet());
    // Of a few, each is told with all that was found.
    (all.size() <= Many.ALL_UP_TO
            ? HostGroup.exactly(all, Map.Entry::getKey, Map.Entry::getKey)
            : HostGroup.of(all, Map.Entry::getKey, host -> alike(host.getValue())))
        .forEach(group -> {
          host(group.inWords(), group.first().getValue());
          if (!group.isOne()) {
            page.paragraph("    ", "    ", "The same on " + Names.ranges(group.hosts()) + ".");
          }
          page.line("");
        });
    page.paragraph("", "", summary(hosts.values()));
    return page.text();
  }

  /// By what hosts are told apart: what is not as it should be.
  private static String alike(HostCheck check) {
    return switch (check) {
      case Unreachable(Problem problem) -> problem.what();
      case Failed(Problem problem) -> problem.what();
      case InCluster(String what, boolean _, Next next) -> what + next;
      case Checked checked ->
          checked.mended()
              + " "
              + checked.notMended()
              + checked.rows().stream().filter(row -> !row.verdict().fit()).toList();
    };
  }

  private void host(String name, HostCheck check) {
    switch (check) {
      case Unreachable(Problem problem) -> {
        title(name, "can't be checked");
        page.problem(look.red("✘"), problem.what());
        page.next("    ", problem);
      }
      case Failed(Problem problem) -> {
        title(name, "failed");
        page.problem(look.red("✘"), problem.what());
        page.next("    ", problem);
      }
      case InCluster(String what, boolean fit, Next next) -> {
        title(name, what + (fit ? ": nothing to check" : ""));
        if (!next.isNone()) {
          page.next("    ", next);
        }
      }
      case Checked checked -> {
        title(name, inWords(checked));
        rows(checked);
      }
    }
  }

  private void title(String name, String what) {
    page.paragraph(name + ": ", look.bold(Columns.clean(name) + ":") + " ", what);
  }

  private static String inWords(Checked checked) {
    int unfit = Fitness.unfit(checked.rows()).size();
    int mends = Fitness.mends(checked.rows()).size();
    List<String> words = new ArrayList<>();
    if (unfit > 0) {
      words.add("failed (" + Names.count(unfit, "reason") + ")");
    }
    if (mends > 0) {
      words.add(Names.count(mends, "thing") + " to fix");
    }
    return words.isEmpty() ? "ready" : String.join(", ", words);
  }

  private void rows(Checked checked) {
    for (Mend mend : checked.mended()) {
      page.paragraph("  ✔ ", "  " + look.green("✔") + " ", "fixed: " + mend.inWords());
    }
    checked
        .notMended()
        .ifPresent(
            why -> page.paragraph("  ! ", "  " + look.yellow("!") + " ", "not fixed: " + why));
    int width = checked.rows().stream().mapToInt(row -> Columns.width(row.check())).max().orElse(0);
    for (FitnessRow row : checked.rows()) {
      String name = Columns.padRight(Columns.clean(row.check()), width) + "  ";
      String asFound = "found " + row.found() + ", expected " + row.wanted();
      switch (row.verdict()) {
        case Verdict.Fit() -> row(look.green("✔"), name, row.found());
        case Verdict.Mendable(Mend mend) -> {
          row(look.yellow("!"), name, asFound);
          page.paragraph("    --fix: ", "    --fix: ", mend.inWords());
        }
        case Verdict.Unfit(Code code, Next next) -> {
          row(look.red("✘"), name, asFound);
          page.next("    ", new Problem(code, asFound, next));
        }
      }
    }
  }

  private void row(String mark, String name, String text) {
    page.beside("  " + mark + " " + name, text);
  }

  private static String summary(Collection<HostCheck> hosts) {
    long nodes = hosts.stream().filter(InCluster.class::isInstance).filter(HostCheck::fit).count();
    long fit = hosts.stream().filter(HostCheck::fit).count() - nodes;
    long mendable = hosts.stream().filter(check -> check.passable() && !check.fit()).count();
    return Names.count(hosts.size(), "host")
        + ": "
        + fit
        + " ready, "
        + mendable
        + " to fix with --fix, "
        + (hosts.size() - nodes - fit - mendable)
        + " failed or unreachable"
        + (nodes == 0 ? "" : ", " + nodes + " in this cluster already");
  }

  private static SortedMap<String, HostCheck> counted(Map<String, HostCheck> hosts) {
    SortedMap<String, HostCheck> counted = new TreeMap<>(Names.COUNTED);
    counted.putAll(hosts);
    return counted;
  }

  /// The same for programs; docs/reference/json.md says what each field means.
  public static String json(Map<String, HostCheck> hosts, Operator operator) {
    ObjectNode document = Json.object().put("format", Json.FORMAT);
    ArrayNode array = document.putArray("hosts");
    counted(hosts)
        .forEach((name, check) -> {
          ObjectNode host = Json.object().put("host", name).put("fit", check.fit());
          switch (check) {
            case Unreachable(Problem problem) -> put(host, "unreachable", problem, operator);
            case Failed(Problem problem) -> put(host, "failed", problem, operator);
            case InCluster(String what, boolean _, Next next) ->
                host.put("inCluster", what).put("next", next.inWords(operator));
            case Checked(List<FitnessRow> rows, List<Mend> mended, Optional<String> notMended) -> {
              host.set("mended", Json.array(mended.stream().map(Mend::inWords).toList()));
              notMended.ifPresent(why -> host.put("notMended", why));
              ArrayNode list = host.putArray("rows");
              for (FitnessRow row : rows) {
                list.addObject()
                    .put("check", row.check())
                    .put("verdict", word(row.verdict()))
                    .put("found", row.found())
                    .put("wanted", row.wanted())
                    .put("code", row.code().map(Code::id).orElse(""))
                    .put("howTo", howTo(row, operator));
              }
            }
          }
          array.add(host);
        });
    return Json.document(document);
  }

  private static void put(ObjectNode host, String name, Problem problem, Operator operator) {
    host.put(name, problem.what())
        .put("code", problem.code().id())
        .put("next", problem.next().inWords(operator));
  }

  private static String howTo(FitnessRow row, Operator operator) {
    return switch (row.verdict()) {
      case Verdict.Fit() -> "";
      case Verdict.Mendable(Mend mend) -> mend.inWords();
      case Verdict.Unfit(Code _, Next next) -> next.inWords(operator);
    };
  }

  private static String word(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Fit() -> "fit";
      case Verdict.Mendable _ -> "mendable";
      case Verdict.Unfit _ -> "unfit";
    };
  }
}
