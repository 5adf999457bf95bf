#include "ui/lab/wording.h"

#include "models/base/format.h"
#include "ui/widgets/many.h"

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::Finding;

theme::Tone Wording::toneOf(const models::lab::Fault& fault) {
    const bool stops = fault.verb == u"cut" || fault.verb == u"kill" || fault.verb == u"pause" ||
                       (fault.verb == u"disk" && !fault.words.contains(u"slow"));
    return stops || fault.destroys ? theme::Tone::Bad : theme::Tone::Warn;
}

QString Wording::labelOf(const models::lab::Fault& fault) {
    const QString first = fault.words.value(1), second = fault.words.value(2);
    if (fault.verb == u"cut")
        return fault.words.contains(u"--one-way") ? tr("Cut one way") : tr("Link cut");
    if (fault.verb == u"delay")
        return tr("%1 delay").arg(first);
    if (fault.verb == u"bandwidth")
        return tr("Limited to %1").arg(first);
    if (fault.verb == u"lose-response")
        return tr("Responses lost");
    if (fault.verb == u"error")
        return tr("%1 fails").arg(first);
    if (fault.verb == u"hold")
        return tr("%1 held").arg(first);
    if (fault.verb == u"disconnect")
        return tr("Disconnects");
    if (fault.verb == u"disk")
        return second == u"slow" ? tr("Slow disk") : second == u"full" ? tr("Full disk") : tr("Failed disk");
    return fault.title;
}

theme::Tone Wording::toneOf(Finding::Level level) {
    using enum theme::Tone;
    return std::array{Bad, Warn, Neutral, Info, Good}.at(static_cast<std::size_t>(level));
}

QString Wording::nameOf(Finding::Level level) {
    return QStringList{tr("Error"), tr("Warning"), tr("Unknown"), tr("Note"), tr("Passed")}.at(static_cast<int>(level));
}

QString Wording::iconOf(Finding::Level level) {
    return QStringList{u"failed"_s, u"warning"_s, u"circle"_s, u"info"_s, u"check"_s}.at(static_cast<int>(level));
}

bool Wording::isProblem(const Finding& finding) {
    return finding.level == Finding::Level::Error || finding.level == Finding::Level::Warning;
}

QString Wording::summaryOf(const QList<Finding>& findings) {
    const auto count = [&findings](Finding::Level level) {
        return static_cast<int>(std::ranges::count(findings, level, &Finding::level));
    };
    QStringList parts;
    if (const int errors = count(Finding::Level::Error))
        parts << tr("%n error(s)", nullptr, errors);
    if (const int warnings = count(Finding::Level::Warning))
        parts << tr("%n warning(s)", nullptr, warnings);
    if (const int unknown = count(Finding::Level::Unknown))
        parts << tr("%1 unknown").arg(unknown);
    if (const int passed = count(Finding::Level::Passed))
        parts << tr("%n rule(s) passed", nullptr, passed);
    return parts.join(tr(", ", "between the parts of a list"));
}

QString Wording::gapsOf(const models::lab::Checkup& checkup) {
    QStringList sentences;
    if (!checkup.unheard.isEmpty())
        sentences << unheard(checkup.unheard) + u'.';
    if (checkup.dropped > 0)
        sentences << tr("%Ln observation(s) dropped.", nullptr, widgets::many(checkup.dropped));
    if (!sentences.isEmpty())
        sentences << tr("The check-up may have missed something.");
    return sentences.join(u' ');
}

QString Wording::unheard(const QList<int>& brokers) {
    if (brokers.isEmpty())
        return {};
    return (brokers.size() == 1 ? tr("Broker %1 did not answer") : tr("Brokers %1 did not answer"))
        .arg(brokerList(brokers));
}

QString Wording::describe(const models::lab::Client& client) {
    QStringList parts{(client.software + u' ' + client.version).trimmed(), client.program,
                      client.pid > 0 ? tr("process %1").arg(client.pid) : QString()};
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

QString Wording::brokerList(const QList<int>& ids, const QString& separator) {
    QStringList texts;
    for (const int id : ids)
        texts.append(QString::number(id));
    return texts.join(separator);
}

shell::Location messagesAt(const QString& cluster, const models::lab::MessagePlace& place) {
    shell::Location location{cluster, u"messages"_s, place.topic, {}};
    if (place.partition >= 0)
        location.view.insert(u"partition"_s, QString::number(place.partition));
    if (place.offsets.size() == 1) {
        location.view.insert(u"offset"_s, QString::number(place.offsets.first()));
    } else if (!place.offsets.isEmpty()) {
        QStringList terms;
        for (const qint64 offset : place.offsets.mid(0, 20))
            terms.append(u"offset == %1"_s.arg(offset));
        location.view.insert(u"where"_s, terms.join(u" or "_s));
    }
    return location;
}

} // namespace ui::lab
