#include "models/compose/next_message.h"

#include "models/compose/composer.h"
#include "models/compose/field_guess.h"

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

using serdes::JsonValue;

constexpr qsizetype kShownFieldsMax = 100;
constexpr qsizetype kSummarizedTextMax = 16 << 10;
constexpr qsizetype kSummaryLengthMax = 200;
/// More than a year, and no whole number of any unit, so that a time changes in whatever form it is written.
constexpr qint64 kClockStepMs = 400 * 86'400'000LL + 3'661'001;

QString oneLineOf(const JsonValue& value) {
    std::string text;
    if (value.kind == JsonValue::Kind::Text || value.kind == JsonValue::Kind::Number)
        text = value.text;
    else
        serdes::appendJson(text, value);
    return serdes::preview(QByteArray::fromStdString(text), serdes::Format::Text);
}

bool takesKeyFromField(const DraftPart& key) {
    return !key.field.isEmpty() && (key.format == PartFormat::Text || key.format == PartFormat::Schema);
}

bool isKeyFieldGenerated(const DraftPart& key, const MessageTemplate& value) {
    const QString path = key.field.startsWith(u"value.") ? key.field.sliced(6) : key.field;
    return std::ranges::any_of(value.holes(), [&path](const MessageTemplate::Hole& hole) {
        return hole.path.isEmpty() || hole.path == path || path.startsWith(QString(hole.path + u'.')) ||
               path.startsWith(QString(hole.path + u'['));
    });
}

/// The key has its own random numbers, so it stays the same without the parts that it does not depend on.
void findKey(Draft draft, const Destination& destination, NextMessage& next) {
    const bool isFromField = takesKeyFromField(draft.key);
    draft.headers.clear();
    if (!isFromField)
        draft.value.format = PartFormat::Null;
    Composer composer(draft, destination);
    if (!composer.problems().isEmpty())
        return;
    client::Record record, later;
    const auto failed = composer.compose(0, record);
    const bool isWrong = failed && (failed->ofKey || !record.key);
    if (isWrong)
        return;
    if (!record.key) {
        next.keyState = NextMessage::KeyState::Null;
        return;
    }
    const auto* text = composer.textOf(!isFromField);
    next.isKeyGenerated =
        text != nullptr && (isFromField ? isKeyFieldGenerated(draft.key, *text) : !text->holes().empty());
    const QString shown = composer.shown(true);
    if (next.isKeyGenerated) {
        composer.advanceClock(kClockStepMs);
        composer.compose(0, later);
        if (later.key != record.key) {
            next.keyState = NextMessage::KeyState::FollowsClock;
            return;
        }
    }
    next.keyState = NextMessage::KeyState::Known;
    next.key = *record.key;
    next.keyText = shown;
}

ShownValue findValue(Draft draft, const Destination& destination, qint64 clockAheadMs = 0) {
    draft.headers.clear();
    draft.key = {.format = PartFormat::Null};
    Composer composer(draft, destination);
    if (!composer.problems().isEmpty() || draft.value.format == PartFormat::Null)
        return {};
    composer.advanceClock(clockAheadMs);
    client::Record record;
    const auto failed = composer.compose(0, record);
    const auto* text = composer.textOf(false);
    if (text == nullptr)
        return {composer.shown(false)};
    auto value = shownValue(text->tree());
    if (failed && !failed->fault.location.empty())
        for (auto& field : value.fields)
            field.cell.isWrong = field.name == QString::fromStdString(failed->fault.location.front());
    return value;
}

} // namespace

const PreviewCell* ShownValue::find(const QString& name) const {
    const auto found = std::ranges::find(fields, name, &ShownField::name);
    return found == fields.end() ? nullptr : &found->cell;
}

ShownValue shownValue(const JsonValue& value) {
    ShownValue shown{oneLineOf(value)};
    if (value.kind != JsonValue::Kind::Object)
        return shown;
    for (const auto& member : value.children)
        if (!member.isGroup() && shown.fields.size() < kShownFieldsMax)
            shown.fields.append({serdes::safeText(QString::fromStdString(member.name)),
                                 {oneLineOf(member), member.kind == JsonValue::Kind::Number}});
    return shown;
}

NextMessage nextMessage(const Draft& draft, const Destination& destination) {
    NextMessage next{.value = findValue(draft, destination)};
    findKey(draft, destination, next);
    if (destination.value.outline)
        next.idField = serdes::safeText(QString::fromStdString(keyFieldOf(*destination.value.outline)));
    return next;
}

QString summaryOfText(const QString& text) {
    const QByteArray source = text.size() <= kSummarizedTextMax ? text.toUtf8() : QByteArray();
    JsonValue value;
    if (!serdes::readJson(maskPlaceholders(source), &value) || value.kind != JsonValue::Kind::Object ||
        value.children.empty())
        return serdes::safeText(text.left(kSummaryLengthMax).simplified());
    QStringList parts;
    for (const auto& member : value.children) {
        QString written = QString::fromUtf8(source.mid(member.begin, member.end - member.begin)).simplified();
        if (written.startsWith(u'"'))
            written = written.sliced(1).chopped(1);
        parts.append(QString::fromUtf8(source.mid(member.nameBegin + 1, member.nameEnd - member.nameBegin - 2)) + u' ' +
                     written);
    }
    return serdes::safeText(parts.join(u"  ").left(kSummaryLengthMax));
}

QString summaryOfNextValue(const Draft& draft, const Destination& destination) {
    const ShownValue value = findValue(draft, destination), later = findValue(draft, destination, kClockStepMs);
    if (value.fields.isEmpty())
        return value.text == later.text ? value.text : QString();
    QStringList parts;
    for (const auto& field : value.fields)
        if (const auto* cell = later.find(field.name); cell != nullptr && cell->text == field.cell.text)
            parts.append(field.name + u' ' + field.cell.text);
    return parts.join(u"  ").left(kSummaryLengthMax);
}

} // namespace models::compose
