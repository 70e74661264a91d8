package io.kubegraft.session;

import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A plan, and what is needed to show, save and confirm it.
///
/// @param cluster the fingerprint of the cluster's CA
/// @param preface lines that are shown before it
public record Planned(Plan plan, String cluster, List<String> preface, Confirmation confirmation) {
  public void print(OutputFormat output, Operator operator) {
    output.print(format ->
        switch (format) {
          case TEXT ->
              preface.stream().map(line -> line + "\n").collect(Collectors.joining())
                  + PlanText.render(
                      plan,
                      Views.look(Terminal.Stream.OUT, System.getenv(), operator),
                      Forecasts.expected(plan, Forecasts.past()));
          case JSON -> PlanJson.render(plan, operator, Optional.empty());
        });
  }
}
