#include "models/replay/edited_original.h"

#include "models/deadletters/letter_review.h"
#include "models/messages/comparison.h"
#include "models/replay/text.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

void checkEditedLetter(const EditedOriginal& original, const client::Record& message,
                       const client::ClientConfig& config, operations::Plan& plan) {
    if (original.isOriginalGone)
        plan.consequences.append(
            Text::tr("This is the dead letter's own content, because its original is gone or cannot be read."));
    if (plan.subject != original.failedIn || message.key != original.record.key)
        return;
    const qint64 offset = original.record.offset;
    const auto review =
        deadletters::reviewLetters({config, original.topic, {{original.partition, offset, offset + 1}}});
    if (!review) {
        plan.warnings.append(
            Text::tr("Samsa could not check whether the key has a newer value: %1").arg(review.error().why));
        return;
    }
    for (const auto& doubt : review->doubts)
        if (doubt.kind)
            plan.harms.append({*doubt.kind, doubt.text});
        else
            plan.consequences.append(doubt.text);
    if (!review->outdated.isEmpty())
        plan.harms.append({operations::HarmKind::Overwriting,
                           Text::tr("%1 is compacted, and this message would replace a newer value of its key.")
                               .arg(original.failedIn)});
}

} // namespace

QString messageLink(const operations::ClusterInfo& cluster, const QString& topic, int partition, qint64 offset) {
    return u"samsa:%1/messages/%2?offset=%3&partition=%4"_s.arg(
        QString::fromLatin1(QUrl::toPercentEncoding(cluster.key)), topic, QString::number(offset),
        QString::number(partition));
}

void describeOriginal(const EditedOriginal& original, const client::Record& message,
                      const operations::ClusterInfo& cluster, operations::Plan& plan) {
    constexpr qsizetype kValuesShown = 8;
    constexpr qsizetype kNamesListed = 50;
    constexpr qsizetype kCharactersShown = 200;
    auto edited = original.record;
    edited.key = message.key;
    edited.value = message.value;
    edited.headers = message.headers;
    const auto comparison = messages::compare(original.record, edited, original.decoders, original.decoders);
    QStringList names;
    QList<operations::PlanLine> values;
    for (const auto& line : comparison.lines) {
        if (line.group || line.state == messages::ComparedLine::State::Same)
            continue;
        names.append(line.path);
        if (values.size() < kValuesShown)
            values.append({line.path, line.left.left(kCharactersShown), line.right.left(kCharactersShown), {}, true});
    }
    names.removeDuplicates();
    QString listed = names.mid(0, kNamesListed).join(u", ");
    if (names.isEmpty())
        listed = comparison.identical ? Text::tr("none") : Text::tr("none that could be named, but the bytes differ");
    else if (names.size() > kNamesListed || comparison.cut)
        listed = Text::tr("%1, and possibly more").arg(listed);
    plan.lines.append(
        {Text::tr("original"), {}, messageLink(cluster, original.topic, original.partition, original.record.offset)});
    plan.lines.append({Text::tr("changed fields"), {}, listed});
    plan.lines += values;
    if (!original.failedIn.isEmpty())
        checkEditedLetter(original, message, cluster.config, plan);
}

} // namespace models::replay
