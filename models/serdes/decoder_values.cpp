// What goes into a decoder and comes out of it: choices, titles, faults and their counts.
#include "models/serdes/decoder.h"

#include "models/serdes/text.h"

#include <QJsonArray>
#include <algorithm>

namespace models::serdes {

QString toText(const Fault& fault, qsizetype size) {
    switch (fault.kind) {
    case Fault::Kind::None:
        break;
    case Fault::Kind::Cut:
        return DecoderText::tr("the data ends unexpectedly");
    case Fault::Kind::LeftOver:
        return DecoderText::tr("%n byte(s) are left over", nullptr,
                               static_cast<int>(std::min<qsizetype>(size - fault.at, INT_MAX)));
    case Fault::Kind::Unknown:
        return DecoderText::tr("byte %1 is not valid for this schema").arg(fault.at);
    case Fault::Kind::Number:
        return DecoderText::tr("the number at byte %1 is too large").arg(fault.at);
    case Fault::Kind::Depth:
        return DecoderText::tr("it is nested more than %1 levels deep").arg(kDepthMax);
    case Fault::Kind::Size:
        return DecoderText::tr("it is larger than %1 MB when unpacked").arg(kUnpackedMax >> 20);
    case Fault::Kind::Type:
        return DecoderText::tr("the field at byte %1 has another type").arg(fault.at);
    case Fault::Kind::Count:
        return DecoderText::tr("it claims more values than it can hold");
    }
    return {};
}

QJsonObject Choice::toJson() const {
    QJsonObject object;
    if (format != Format::Automatic)
        object.insert(QStringLiteral("format"), formatName(format));
    if (format == Format::Encoded)
        object.insert(QStringLiteral("encoding"), encoding);
    if (!schemaFile.isEmpty())
        object.insert(QStringLiteral("schemaFile"), schemaFile);
    if (!message.isEmpty())
        object.insert(QStringLiteral("message"), message);
    if (!program.isEmpty())
        object.insert(QStringLiteral("program"), QJsonArray::fromStringList(program));
    return object;
}

Choice Choice::fromJson(const QJsonObject& object) {
    Choice choice;
    const QString format = object.value(QStringLiteral("format")).toString();
    for (const auto each : kFormats)
        if (formatName(each) == format)
            choice.format = each;
    choice.encoding = object.value(QStringLiteral("encoding")).toString();
    if (!choice.encoding.isEmpty())
        choice.format = Format::Encoded;
    choice.schemaFile = object.value(QStringLiteral("schemaFile")).toString();
    choice.message = object.value(QStringLiteral("message")).toString();
    choice.program = object.value(QStringLiteral("program")).toVariant().toStringList();
    return choice;
}

QString Reading::title() const {
    QString text = name();
    if (guessed)
        text = DecoderText::tr("%1, guessed").arg(text);
    return detail.isEmpty() ? text : QStringLiteral("%1 · %2").arg(text, detail);
}

void Unread::add(const QString& problem) {
    const QString why = problem.section(u'\n', 0, 0);
    constexpr std::size_t kReasonsMax = 20;
    ++m_count;
    const std::lock_guard lock(m_mutex);
    if (m_reasons.size() < kReasonsMax || m_reasons.contains(why))
        ++m_reasons[why];
}

QList<std::pair<QString, qint64>> Unread::reasons() const {
    const std::lock_guard lock(m_mutex);
    QList<std::pair<QString, qint64>> all(m_reasons.begin(), m_reasons.end());
    std::stable_sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.second > b.second; });
    return all;
}

} // namespace models::serdes
