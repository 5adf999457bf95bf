#include "ui/overview/problems.h"

#include "ui/overview/text.h"
#include "ui/shell/sidebar.h"

namespace ui::overview {

using theme::Tone;

namespace {

shell::Problem problemOfRow(const QString& cluster, const models::watch::ProblemRow& row) {
    const models::problems::Place& place = row.button.place;
    return {.tone = row.isSevere ? Tone::Bad : Tone::Warn,
            .label = row.label,
            .sentence = row.sentence,
            .names = row.names,
            .sinceMs = row.kindSinceMs,
            .button = row.button.text,
            .place = {cluster, place.page, place.name, place.view},
            .badge = row.badge,
            .count = static_cast<int>(row.records.size()),
            .records = row.records + row.repeated,
            .beganEarlier = row.beganEarlier,
            .badgeDoubt = row.badgeDoubt};
}

} // namespace

Attention attentionOf(const QString& cluster, const models::watch::Attention& attention) {
    Attention shown{.unchecked = attention.unchecked,
                    .reasons = attention.reasons,
                    .isHealthMuted = attention.isHealthMuted,
                    .isChecking = attention.isChecking};
    for (const auto& row : attention.problems)
        shown.problems.append(problemOfRow(cluster, row));
    if (attention.muted)
        shown.muted.emplace(problemOfRow(cluster, *attention.muted)).tone = Tone::Neutral;
    return shown;
}

void showProblems(shell::SidebarCluster& row, const Attention& attention) {
    const QList<shell::Problem>& problems = attention.problems;
    row.problems = problems;
    if (attention.isHealthMuted)
        row.tone = Tone::Neutral;
    if (problems.isEmpty() || row.tone == Tone::Bad || row.tone == problems.first().tone)
        return;
    row.tone = problems.first().tone;
    row.stateText = Text::tr("%1; %Ln problem(s)", nullptr, shell::countOf(problems)).arg(row.stateText);
    // The color must not seem to be about the brokers.
    row.summary = row.production ? Text::tr("Production, needs attention") : Text::tr("Needs attention");
}

} // namespace ui::overview
