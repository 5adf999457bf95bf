#include "models/sql/reads.h"

#include "models/base/format.h"
#include "models/sql/text.h"

namespace models::sql {

Error stoppedError() {
    return {ErrorCode::Cancelled, {}, Text::tr("the query was stopped")};
}

Result<std::shared_ptr<wire::TopicScan>> Reads::openScan() {
    if (m_idle)
        return std::exchange(m_idle, nullptr);
    std::shared_ptr scan = TRY(wire::TopicScan::open(context.cluster().config));
    const std::lock_guard lock(m_mutex);
    if (isStopped)
        return std::unexpected(stoppedError());
    m_scans.push_back(scan);
    return scan;
}

void Reads::stop() {
    const std::lock_guard lock(m_mutex);
    isStopped = true;
    for (const auto& each : m_scans)
        if (const auto scan = each.lock())
            scan->cancel();
}

search::Coverage& Reads::coverageOf(const QString& topic) {
    auto& coverage = m_coverages[topic];
    coverage.topic = topic;
    return coverage;
}

void Reads::count(const QString& topic, const Rows::Remark& remark) {
    using Kind = Rows::Remark::Kind;
    constexpr qsizetype kUnknownTypesMax = 10;
    auto& coverage = coverageOf(topic);
    switch (remark.kind) {
    case Kind::Undecoded:
        return coverage.undecoded.add(remark.why);
    case Kind::Withheld:
        return coverage.withheld.add(remark.why);
    case Kind::InheritedMask:
        return coverage.addInheritedMasks({remark.why});
    case Kind::WithoutFields:
        ++m_withoutFields[topic];
        return;
    case Kind::UnknownType:
        if (coverage.unknownTypes.size() < kUnknownTypesMax && !coverage.unknownTypes.contains(remark.why))
            coverage.unknownTypes.append(remark.why);
        return;
    }
}

Report Reads::report() const {
    Report report = account;
    search::Coverage ofPaths; // A path is followed in a row, which no longer shows its topic.
    for (const auto& [path, sought] : findings.paths)
        ofPaths.skipped.names[path] = {sought.isSeen, sought.documents};
    const auto caveats = search::caveatsOf(m_coverages.values() << ofPaths, hasFound ? 1 : 0);
    report.gaps += caveats.gaps;
    report.notes += caveats.notes;
    for (const auto& [topic, count] : m_withoutFields.asKeyValueRange())
        report.notes.append(Text::tr("The fields are NULL for %Ln message(s) of %1 without an object as the value.",
                                     nullptr, static_cast<int>(std::min<qint64>(count, INT_MAX)))
                                .arg(topic));
    if (!findings.closedField.isEmpty())
        report.gaps.append(Text::tr("a wrapped field could not be opened (%1)").arg(findings.closedField));
    for (const auto& doubt : findings.doubts) // The window shows only the first note.
        report.notes.prepend(doubt.note());
    report.gaps.removeDuplicates();
    report.notes.removeDuplicates();
    return report;
}

QString Report::readText() const {
    QStringList parts;
    for (const auto& [topic, count] : messages.asKeyValueRange())
        parts.append(QStringLiteral("%1 (%2)").arg(topic, format::count(count)));
    return parts.isEmpty() ? QString() : Text::tr("Messages read: %1.").arg(parts.join(u", "));
}

} // namespace models::sql
