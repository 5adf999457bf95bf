#include "ui/state/wording.h"

#include "models/topics/setting_guide.h"

namespace ui::state {

using namespace Qt::StringLiterals;
using models::state::ClusterState;
using models::state::Difference;
using models::state::Kind;

namespace {

constexpr qsizetype kExampleNamesMax = 3;

struct KindContents {
    int count = 0;
    QStringList names = {}; ///< Empty for the kinds that have no short names.
};

KindContents contentsOf(const ClusterState& state, Kind kind) {
    QStringList names;
    switch (kind) {
    case Kind::Acls:
        return {state.acls ? static_cast<int>(state.acls->size()) : 0};
    case Kind::Quotas:
        return {state.quotas ? static_cast<int>(state.quotas->size()) : 0};
    case Kind::Settings: {
        const auto settings = state.settings.value_or(models::state::BrokerSettings());
        names = settings.cluster.value_or(models::state::Settings()).keys();
        for (const auto& own : settings.brokers)
            names += own.keys();
        break;
    }
    case Kind::Topics:
        names = state.topics ? state.topics->keys() : QStringList();
        break;
    case Kind::Schemas:
        names = state.schemas && state.schemas->subjects ? state.schemas->subjects->keys() : QStringList();
        break;
    case Kind::Connectors:
        for (const auto& connectors : state.connectors.value_or(QMap<QString, models::state::Connectors>()))
            names += connectors.keys();
        break;
    default: // The page lists only the kinds that any cluster can have.
        break;
    }
    const auto count = static_cast<int>(names.size());
    names.removeDuplicates();
    return {count, names};
}

QString countOfKind(Kind kind, int count) {
    switch (kind) {
    case Kind::Settings:
        return Wording::tr("%Ln broker setting(s)", nullptr, count);
    case Kind::Topics:
        return Wording::tr("%Ln topic(s)", nullptr, count);
    case Kind::Acls:
        return Wording::tr("%Ln ACL(s)", nullptr, count);
    case Kind::Quotas:
        return Wording::tr("%Ln quota(s)", nullptr, count);
    case Kind::Schemas:
        return Wording::tr("%Ln subject(s)", nullptr, count);
    case Kind::Connectors:
        return Wording::tr("%Ln connector(s)", nullptr, count);
    default:
        return {};
    }
}

QString contentsText(Kind kind, const KindContents& contents, bool hasGap) {
    if (contents.count == 0)
        return hasGap ? Wording::tr("could not be read") : Wording::tr("none");
    if (hasGap)
        return Wording::tr("%1, but some could not be read").arg(countOfKind(kind, contents.count));
    if (contents.names.isEmpty())
        return countOfKind(kind, contents.count);
    const QString names = contents.names.mid(0, kExampleNamesMax).join(u", ");
    const auto more = static_cast<int>(contents.names.size() - kExampleNamesMax);
    return more > 0 ? Wording::tr("%1 and %Ln more", nullptr, more).arg(names) : names;
}

/// Why nothing of this kind was asked for, if the connection lacks the service that has it.
QString missingServiceText(const ClusterState& state, Kind kind) {
    if (state.hasGap(kind))
        return {};
    if (kind == Kind::Schemas && !state.schemas)
        return Wording::tr("no registry is connected");
    if (kind == Kind::Connectors && !state.connectors)
        return Wording::tr("no Connect cluster is connected");
    return {};
}

QString subjectOf(const Difference& difference) {
    if (difference.name.isEmpty())
        return titleOf(difference.kind);
    switch (difference.kind) {
    case Kind::Settings:
        return Wording::tr("Settings of %1").arg(difference.name);
    case Kind::Topics:
        return Wording::tr("Topic %1").arg(difference.name);
    case Kind::Acls:
        return Wording::tr("ACL %1").arg(difference.name);
    case Kind::Quotas:
        return Wording::tr("Quota of %1").arg(difference.name);
    case Kind::Schemas:
        return Wording::tr("Schemas of %1").arg(difference.name);
    case Kind::Connectors:
        return Wording::tr("Connector %1").arg(difference.name);
    case Kind::Cluster:
        return Wording::tr("Cluster %1").arg(difference.name);
    case Kind::Users:
        return Wording::tr("User %1").arg(difference.name);
    case Kind::Seed:
        return Wording::tr("Seed of %1").arg(difference.name);
    }
    return difference.name;
}

bool isWholeCluster(const models::state::Scope& scope) {
    return scope.kinds.isEmpty() && scope.prefixes.isEmpty();
}

} // namespace

Findings Wording::beforeExport(const QString& cluster) {
    return {
        {tr("Keep the setup of %1 in a file").arg(cluster), {tr("An export contains no messages and no passwords.")}}};
}

Findings Wording::ofExport(const QString& cluster, const ClusterState& state, const models::state::Scope& scope) {
    Findings findings = beforeExport(cluster);
    QStringList counts;
    for (const Kind kind : models::state::allKinds()) {
        if (!scope.includes(kind))
            continue;
        const KindContents contents = contentsOf(state, kind);
        const bool isLeftOut = kind == Kind::Settings && !scope.prefixes.isEmpty();
        const QString whyNotRead = isLeftOut ? tr("left out by the prefix") : missingServiceText(state, kind);
        findings.kinds.insert(kind,
                              whyNotRead.isEmpty() ? contentsText(kind, contents, state.hasGap(kind)) : whyNotRead);
        if (contents.count > 0)
            counts.append(countOfKind(kind, contents.count));
    }
    auto& summary = findings.summary;
    const QString list = counts.size() < 2
                             ? counts.value(0)
                             : tr("%1 and %2").arg(counts.first(counts.size() - 1).join(u", "), counts.last());
    if (!state.gaps.isEmpty()) {
        summary.headline = tr("Only a part of %1 can be exported").arg(cluster);
        summary.state = models::CellState::Warning;
        summary.sentences.clear();
        for (const auto& gap : state.gaps)
            summary.sentences.append(gap.text.endsWith(u'.') || gap.text.endsWith(u'\u3002')
                                         ? gap.text
                                         : tr("%1.", "ends a sentence").arg(gap.text));
    } else if (isWholeCluster(scope)) {
        summary.headline = counts.isEmpty() ? tr("%1 has nothing to export yet").arg(cluster)
                                            : tr("%1 has %2 to export").arg(cluster, list);
    } else {
        summary.headline = counts.isEmpty() ? tr("Your selection is empty") : tr("Your selection has %1").arg(list);
    }
    return findings;
}

Findings Wording::beforeComparison(const QString& cluster, const QString& fileName) {
    return {{fileName.isEmpty() ? tr("Does %1 match your file?").arg(cluster)
                                : tr("Does %1 match %2?").arg(cluster, fileName)}};
}

Findings Wording::ofDrift(const QString& cluster, const QString& fileName, const models::state::Drift& drift,
                          const models::state::Scope& scope) {
    using enum Difference::Action;
    Findings findings;
    for (const Kind kind : models::state::allKinds())
        if (const auto count = std::ranges::count(drift.differences, kind, &Difference::kind); count > 0)
            findings.kinds.insert(kind, tr("%Ln difference(s)", nullptr, static_cast<int>(count)));
    for (const auto& gap : drift.gaps)
        findings.kinds.insert(gap.kind, findings.kinds.contains(gap.kind)
                                            ? tr("%1, but some could not be read").arg(findings.kinds[gap.kind])
                                            : tr("could not be read completely"));
    auto& summary = findings.summary;
    const int obstacles = drift.count(Impossible) + drift.count(Unknown);
    if (obstacles > 0 || !drift.gaps.isEmpty())
        summary.state = models::CellState::Warning;
    const auto count = static_cast<int>(drift.differences.size());
    if (count == 0) {
        const bool isComplete = drift.gaps.isEmpty() && drift.notes.isEmpty() && isWholeCluster(scope);
        summary.headline =
            (isComplete ? tr("%1 matches %2") : tr("No difference was found between %1 and %2")).arg(cluster, fileName);
        return findings;
    }
    if (drift.count(Unknown) == count)
        summary.headline = tr("%1 could not be compared completely with %2").arg(cluster, fileName);
    else if (drift.gaps.isEmpty() && drift.count(Unknown) == 0)
        summary.headline = tr("%1 differs from %2 in %Ln place(s)", nullptr, count).arg(cluster, fileName);
    else
        summary.headline = tr("%1 differs from %2 in at least %Ln place(s)", nullptr, count - drift.count(Unknown))
                               .arg(cluster, fileName);
    const auto addFigure = [&summary](const QString& title, int number, models::CellState state) {
        if (number > 0)
            summary.figures.append({title, models::format::count(number), {}, state});
    };
    addFigure(tr("To create"), drift.count(Create), models::CellState::Normal);
    addFigure(tr("To update"), drift.count(Update), models::CellState::Normal);
    addFigure(tr("To delete"), drift.count(Delete), models::CellState::Warning);
    addFigure(tr("Not in the file"), drift.count(Unlisted), models::CellState::Normal);
    addFigure(tr("Cannot be applied"), obstacles, models::CellState::Error);
    return findings;
}

QString Wording::sentenceOf(const Difference& difference) {
    using enum Difference::Action;
    const QString subject = subjectOf(difference);
    const QString& property = difference.property;
    const QString part = property.isEmpty() ? subject : tr("%1, %2", "topic, setting").arg(subject, property);
    if (difference.action == Unknown)
        return tr("%1: could not be compared").arg(part);
    const auto shown = [&](const QString& value) {
        const bool isSetting = difference.kind == Kind::Topics || difference.kind == Kind::Settings;
        return isSetting && !value.isEmpty() ? models::topics::settingShown(property, value) : value;
    };
    const QString actual = shown(difference.actual), declared = shown(difference.declared);
    if (!actual.isEmpty() && !declared.isEmpty())
        return tr("%1: %2 in the cluster, %3 in the file").arg(part, actual, declared);
    if (difference.action == Impossible)
        return tr("%1: cannot be made to match the file").arg(part);
    if (difference.action == Delete || difference.action == Unlisted)
        return actual.isEmpty() ? tr("%1: only in the cluster").arg(part)
                                : tr("%1: only in the cluster (%2)").arg(part, actual);
    if (declared.isEmpty() && difference.action != Create)
        return tr("%1: differs from the file").arg(part);
    return declared.isEmpty() ? tr("%1: only in the file").arg(part)
                              : tr("%1: only in the file (%2)").arg(part, declared);
}

models::Summary Wording::beforeClusterComparison(const QString& target, const QString& source) {
    return {source.isEmpty() ? tr("How does %1 differ from another cluster?").arg(target)
                             : tr("How does %1 differ from %2?").arg(target, source),
            {tr("Compare topics, settings, ACLs and schemas, and promote them to %1 one by one.").arg(target)}};
}

models::Summary Wording::ofClusterComparison(const QString& target,
                                             const models::state::ClusterComparison& comparison) {
    const QString& source = comparison.sourceName;
    const auto count =
        static_cast<int>(std::ranges::count(comparison.items, false, &models::state::ComparedItem::isUnknown));
    const bool isComplete = comparison.certainty.isEmpty();
    // Only a comparison that found nothing could be mistaken for a match.
    const auto state = isComplete || count > 0 ? models::CellState::Normal : models::CellState::Warning;
    models::Summary summary{{}, comparison.notes, state};
    if (count == 0)
        summary.headline = isComplete ? tr("%1 matches %2") : tr("No difference was found between %1 and %2");
    else
        summary.headline = isComplete ? tr("%1 differs from %2 in %Ln place(s)", nullptr, count)
                                      : tr("%1 differs from %2 in at least %Ln place(s)", nullptr, count);
    summary.headline = summary.headline.arg(target, source);
    summary.sentences.append(tr("Quotas, users and broker settings are not compared."));
    return summary;
}

} // namespace ui::state
