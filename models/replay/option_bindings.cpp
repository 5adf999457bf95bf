#include "models/replay/option_bindings.h"

#include "models/base/file_text.h"
#include "models/replay/duplicates.h"
#include "models/replay/replay_command.h"
#include "models/replay/text.h"
#include "models/search/id_list.h"

#include <QFile>

using namespace Qt::StringLiterals;

namespace models::replay::bindings {
namespace {

using sending::SchemaChoice;

QStringList valuesOfFlag(bool isSet) {
    return isSet ? QStringList{u"true"_s} : QStringList();
}

/// Edits are shared and immutable, so an option changes a copy.
Edits copyOfEdits(const Order& order) {
    return order.edits ? *order.edits : Edits{{}, false, order.options.key, order.options.value, {}};
}

void setEdits(Order& order, const Edits& changed) {
    order.edits = changed.isEmpty() ? nullptr : std::make_shared<const Edits>(changed);
}

Result<QList<Edit>> parseEdits(Edit::Kind kind, const QStringList& values) {
    const qsizetype valuesPerEdit = kind == Edit::Kind::Replace ? 3 : 1;
    QList<Edit> list;
    for (qsizetype at = 0; at + valuesPerEdit <= values.size(); at += valuesPerEdit) {
        if (kind == Edit::Kind::Replace)
            list.append({kind, values[at], values[at + 1], values[at + 2]});
        else if (kind == Edit::Kind::Remove)
            list.append({kind, values[at], {}, {}});
        else
            list.append(TRY(parseSet(values[at], kind)));
        TRY(check(list.last()));
    }
    return list;
}

QStringList valuesOfEdits(const Order& order, Edit::Kind kind, Literals literals) {
    QStringList values;
    for (Edit edit : copyOfEdits(order).list) {
        if (edit.kind != kind)
            continue;
        if (literals == Literals::Hidden)
            edit.text = edit.with = u"…"_s;
        if (kind == Edit::Kind::Replace)
            values << edit.place << edit.text << edit.with;
        else
            values << (kind == Edit::Kind::Remove ? edit.place : QString(edit.place + u'=' + edit.text));
    }
    return values;
}

/// The offsets of a copy of several topics cannot be given as an option.
bool namesOffsets(const Order& order) {
    return order.chosen && order.options.allTopics.isEmpty();
}

Result<void> chooseOffsets(const QString& list, Order& order) {
    order.ranges = TRY(parseOffsets(list));
    order.chosen = true;
    return {};
}

/// `read` is only called with a value, and `write` returns an empty text for the default.
Binding schemaPart(bool ofKey, Result<void> (*read)(const QString& value, SchemaChoice& choice),
                   QString (*write)(const SchemaChoice& choice)) {
    const auto member = ofKey ? &formats::ImportOptions::keySchema : &formats::ImportOptions::valueSchema;
    return {[=](const QStringList& values, Order& order) -> Result<void> {
                auto& choice = order.reading.*member;
                if (values.isEmpty())
                    return {};
                return read(values.first(), choice ? *choice : choice.emplace());
            },
            [=](const Order& order) { return valuesOfText(write((order.reading.*member).value_or(SchemaChoice()))); }};
}

} // namespace

QStringList valuesOfText(const QString& text) {
    return text.isEmpty() ? QStringList() : QStringList{text};
}

Result<qint64> wholeNumberOf(const QStringList& values, qint64 least, qint64 most) {
    if (values.isEmpty())
        return 0;
    bool isNumber = false;
    const qint64 number = values.first().toLongLong(&isNumber);
    if (!isNumber || number < least || number > most)
        return fail(ErrorCode::Invalid, {}, Text::tr("it must be a whole number from %1 to %2").arg(least).arg(most));
    return number;
}

Binding asContent(Binding binding) {
    binding.writeForLog = [write = binding.write](const Order& order) {
        QStringList values = write(order);
        if (!order.storesContent)
            values.fill(u"…"_s);
        return values;
    };
    return binding;
}

Binding targetTopic() {
    return {text(&Order::targetTopic).read, [](const Order& order) {
                const bool isImplied = !order.options.allTopics.isEmpty() || (order.edits && order.edits->toOriginal);
                return isImplied ? QStringList() : valuesOfText(order.targetTopic);
            }};
}

Binding edits(Edit::Kind kind) {
    return {[kind](const QStringList& values, Order& order) -> Result<void> {
                Edits changed = copyOfEdits(order);
                changed.list.removeIf([kind](const Edit& edit) { return edit.kind == kind; });
                changed.list += TRY(parseEdits(kind, values));
                setEdits(order, changed);
                return {};
            },
            [kind](const Order& order) { return valuesOfEdits(order, kind, Literals::Shown); },
            [kind](const Order& order) { return valuesOfEdits(order, kind, Literals::Hidden); }};
}

Binding toOriginal() {
    return {[](const QStringList& values, Order& order) -> Result<void> {
                Edits changed = copyOfEdits(order);
                changed.toOriginal = !values.isEmpty();
                setEdits(order, changed);
                return {};
            },
            [](const Order& order) { return valuesOfFlag(order.edits && order.edits->toOriginal); }};
}

Binding masks() {
    return {[](const QStringList& values, Order& order) -> Result<void> {
                order.options.masks.clear();
                for (const auto& value : values)
                    order.options.masks.append(TRY(masking::parseRule(u"*"_s, value)));
                return {};
            },
            [](const Order& order) {
                QStringList values;
                for (const auto& rule : order.options.masks)
                    values << masking::toText(rule);
                return values;
            }};
}

JsonForm masksJson() {
    return {u"masks"_s, [](const Order& order) { return masking::toJson(order.options.masks); },
            [](const QJsonValue& json, Order& order) -> Result<void> {
                order.options.masks = TRY(storedRulesOf(json));
                return {};
            }};
}

Binding offsets() {
    return {[](const QStringList& values, Order& order) {
                return values.isEmpty() ? Result<void>() : chooseOffsets(values.first(), order);
            },
            [](const Order& order) {
                const bool isInline = namesOffsets(order) && order.ranges.size() <= kInlineRangesMax;
                return isInline ? QStringList{offsetsText(order.ranges)} : QStringList();
            }};
}

Binding offsetsFile() {
    return {[](const QStringList& values, Order& order) -> Result<void> {
                if (values.isEmpty())
                    return {};
                QFile file(values.first());
                if (!file.open(QIODevice::ReadOnly))
                    return fail(ErrorCode::Invalid, file.fileName(), file.errorString());
                const auto list = decodeFile(file.readAll(), file.fileName());
                if (!list)
                    return std::unexpected(list.error());
                return chooseOffsets(*list, order);
            },
            [](const Order& order) {
                const bool isLong = namesOffsets(order) && order.ranges.size() > kInlineRangesMax;
                return isLong ? QStringList{kOffsetsFileName} : QStringList();
            }};
}

Binding bound(Bound Order::* member) {
    return {[member](const QStringList& values, Order& order) -> Result<void> {
                order.*member = TRY(parseBound(values.value(0)));
                return {};
            },
            [member](const Order& order) { return valuesOfText(toText(order.*member)); }};
}

Binding partitions() {
    return {[](const QStringList& values, Order& order) -> Result<void> {
                auto& numbers = order.options.partitions;
                numbers.clear();
                for (const auto& value : values)
                    numbers.append(value.toInt());
                std::ranges::sort(numbers);
                numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
                return {};
            },
            [](const Order& order) {
                QStringList values;
                for (const int partition : order.options.partitions)
                    values << QString::number(partition);
                return values;
            }};
}

JsonForm partitionsJson() {
    return {u"partitions"_s, [](const Order& order) {
                QJsonArray numbers;
                for (const int partition : order.options.partitions)
                    numbers.append(partition);
                return numbers;
            }};
}

Binding filter(MessageFilter::Kind kind) {
    const auto write = [kind](const Order& order) {
        return order.options.filter.kind == kind ? valuesOfText(order.options.filter.text) : QStringList();
    };
    return {[kind](const QStringList& values, Order& order) -> Result<void> {
                if (!values.isEmpty() || order.options.filter.kind == kind)
                    order.options.filter = {kind, values.value(0), order.options.filter.letterCase};
                return {};
            },
            write,
            [write](const Order& order) {
                const QStringList values = write(order);
                return values.isEmpty() || order.storesContent ? values
                                                               : QStringList{withoutLiterals(order.options.filter)};
            }};
}

/// A command spells a short list out, and has a placeholder for the file of a long one.
Binding idFilter() {
    constexpr qsizetype kInlineIdsMax = 100;
    const Binding list = filter(MessageFilter::Kind::List);
    return asContent({[list](const QStringList& values, Order& order) -> Result<void> {
                          if (values.isEmpty())
                              return list.read({}, order);
                          return list.read({TRY(search::idsInArgument(values.first())).join(u'\n')}, order);
                      },
                      [list](const Order& order) {
                          QStringList values = list.write(order);
                          for (auto& ids : values)
                              ids = ids.count(u'\n') < kInlineIdsMax ? QString(ids + u'\n') : u"<ids.txt>"_s;
                          return values;
                      }});
}

Binding ignoreCase() {
    return {[](const QStringList& values, Order& order) -> Result<void> {
                order.options.filter.letterCase =
                    values.isEmpty() ? search::LetterCase::Exact : search::LetterCase::Ignored;
                return {};
            },
            [](const Order& order) {
                const MessageFilter& filter = order.options.filter;
                const bool isCondition = filter.kind == MessageFilter::Kind::Condition && !filter.text.isEmpty();
                return valuesOfFlag(filter.letterCase == search::LetterCase::Ignored && !isCondition);
            }};
}

JsonForm filterJson() {
    return {u"filter"_s, [](const Order& order) {
                return QJsonArray{static_cast<int>(order.options.filter.kind), order.options.filter.text};
            }};
}

Binding distinct() {
    return {[](const QStringList& values, Order& order) -> Result<void> {
                order.options.distinct = values.value(0); // A form keeps a field that is still being typed.
                if (!order.options.distinct.isEmpty())
                    TRY(parseDistinctField(order.options.distinct));
                return {};
            },
            text(&CopyOptions::distinct).write};
}

Binding valuesOnly() {
    return {flag(&formats::ImportOptions::valuesOnly, true).read,
            [](const Order& order) { return valuesOfFlag(order.reading.valuesOnly && !order.reading.lines); }};
}

Binding partFormat(bool ofKey) {
    using Options = formats::ImportOptions;
    const auto schema = ofKey ? &Options::keySchema : &Options::valueSchema;
    const auto isText = ofKey ? &Options::keysAsText : &Options::valuesAsText;
    return {[=](const QStringList& values, Order& order) -> Result<void> {
                order.reading.*isText = values.value(0) == u"text";
                if (values.value(0) == u"schema" && !(order.reading.*schema))
                    order.reading.*schema = SchemaChoice();
                return {};
            },
            [=](const Order& order) {
                if (order.reading.*isText)
                    return QStringList{u"text"_s};
                return order.reading.*schema == SchemaChoice() ? QStringList{u"schema"_s} : QStringList();
            }};
}

Binding partitioner() {
    return {[](const QStringList& values, Order& order) -> Result<void> {
                order.options.partitioner = client::partitionerFromId(values.value(0));
                return {};
            },
            [](const Order& order) {
                const auto& chosen = order.options.partitioner;
                return chosen ? QStringList{client::toId(*chosen)} : QStringList();
            }};
}

Binding replayName() {
    return {[](const QStringList& values, Order& order) {
                order.id = values.value(0);
                order.named = !order.id.isEmpty();
                return order.named ? checkReplayName(order.id) : Result<void>();
            },
            [](const Order& order) {
                // The topics of one copy have the name with a number after it.
                const QString name = order.options.allTopics.isEmpty() ? order.id : order.id.section(u'.', 0, -2);
                return order.named ? QStringList{name} : QStringList();
            }};
}

Binding subject(bool ofKey) {
    return schemaPart(
        ofKey,
        [](const QString& value, SchemaChoice& choice) -> Result<void> {
            choice = {value}; // The version and the message type of a template belong to its own subject.
            return {};
        },
        [](const SchemaChoice& choice) { return choice.subject; });
}

Binding schemaVersion(bool ofKey) {
    return schemaPart(
        ofKey,
        [](const QString& value, SchemaChoice& choice) -> Result<void> {
            choice.version = static_cast<int>(TRY(wholeNumberOf({value}, 1, std::numeric_limits<int>::max())));
            return {};
        },
        [](const SchemaChoice& choice) { return choice.version >= 0 ? QString::number(choice.version) : QString(); });
}

Binding protobufMessage(bool ofKey) {
    return schemaPart(
        ofKey,
        [](const QString& value, SchemaChoice& choice) -> Result<void> {
            choice.message = value;
            return {};
        },
        [](const SchemaChoice& choice) { return choice.message; });
}

Binding framing(bool ofKey) {
    return schemaPart(
        ofKey,
        [](const QString& value, SchemaChoice& choice) -> Result<void> {
            choice.placement = serdes::idPlacementFromId(value);
            return {};
        },
        [](const SchemaChoice& choice) { return choice.placement ? serdes::toId(*choice.placement) : QString(); });
}

} // namespace models::replay::bindings
