#include "models/sql/reads.h"

#include "models/base/format.h"
#include "models/sql/text.h"

namespace models::sql {
namespace {

QString commonestReason(const serdes::Unread& unread) {
    const QString why = unread.reasons().first().first;
    return why.endsWith(u'.') ? why.chopped(1) : why;
}

} // namespace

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

void Reads::count(const QString& topic, const Rows::Remark& remark) {
    using Kind = Rows::Remark::Kind;
    auto& oddities = m_oddities[topic];
    if (remark.kind == Kind::WithoutFields)
        ++oddities.withoutFields;
    else if (remark.kind == Kind::MaskedLetter)
        oddities.hasMaskedLetters = true;
    else
        (remark.kind == Kind::Withheld ? oddities.withheld : oddities.undecoded).add(remark.why);
}

Report Reads::report() const {
    Report report = account;
    for (const auto& [topic, odd] : m_oddities) {
        const auto number = [](qint64 count) { return static_cast<int>(std::min<qint64>(count, INT_MAX)); };
        if (odd.undecoded.count() > 0)
            report.gaps.append(
                Text::tr("%Ln message(s) of %1 could not be decoded (%2)", nullptr, number(odd.undecoded.count()))
                    .arg(topic, commonestReason(odd.undecoded)));
        if (odd.withheld.count() > 0)
            report.gaps.append(
                Text::tr("the masks of %1 withhold %Ln message(s) (%2)", nullptr, number(odd.withheld.count()))
                    .arg(topic, commonestReason(odd.withheld)));
        if (odd.hasMaskedLetters)
            report.notes.append(Text::tr("%1 holds dead letters of masked topics, so the query sees substitutes in "
                                         "them. Comparing those with an original finds nothing.")
                                    .arg(topic));
        if (odd.withoutFields > 0)
            report.notes.append(Text::tr("The fields are NULL for %Ln message(s) of %1 without an object as the value.",
                                         nullptr, number(odd.withoutFields))
                                    .arg(topic));
    }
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
