#include "models/search/profiler.h"

#include "models/base/stop_after.h"
#include "models/masking/masker.h"
#include "models/masking/saved_masks.h"
#include "models/messages/topic_decoding.h"
#include "models/operations/count_argument.h"
#include "models/registry/registry.h"
#include "models/search/search_run.h"
#include "models/serdes/connect_json.h"
#include "models/serdes/field_lookup.h"

#include <QJsonDocument>
#include <cmath>

namespace models::search {
namespace {

using namespace Qt::StringLiterals;
using serdes::JsonValue;

struct ProfileText {
    Q_DECLARE_TR_FUNCTIONS(Profiler)
};

constexpr qint64 kSmallestSizeClass = 64;
constexpr qint64 kSampleGrowth = 4;
constexpr qsizetype kProfiledFormatsMax = 50;

/// Bytes that are no text are counted as base64.
JsonValue jsonOfBytes(std::string_view bytes) {
    std::string base64;
    if (!serdes::isUtf8(bytes))
        serdes::appendBase64(base64, bytes);
    return JsonValue::string(base64.empty() ? std::string(bytes) : base64);
}

JsonValue jsonOfHeader(const QByteArray& bytes) {
    const JsonValue value = serdes::headerValue({bytes.constData(), static_cast<std::size_t>(bytes.size())});
    return value.kind == JsonValue::Kind::Text ? jsonOfBytes(value.text) : value;
}

struct ProfiledPart {
    JsonValue json;
    QString format;
    QString problem;
};

/// The spelling under which FieldTally lists a field.
QString talliedName(const serdes::FieldName& field) {
    QString name = serdes::toText(serdes::FieldName{field.part});
    for (const auto& step : field.steps) {
        const QString text = QString::fromStdString(step.name);
        name += step.kind == serdes::PathStep::Kind::Field ? serdes::memberStep(text)
                : step.kind == serdes::PathStep::Kind::Any ? u"[*]"_s
                                                           : QString(u'[' + text + u']');
    }
    return name;
}

/// Adds or removes Connect's `payload`, so that the path finds its field.
void reshapeFor(const std::vector<serdes::PathStep>& path, JsonValue& root) {
    const std::size_t steps = serdes::pathIn(root, path).size();
    if (steps > path.size())
        root = JsonValue(*root.find("payload"));
    else if (steps < path.size())
        root = JsonValue::object({JsonValue(root).named("payload")});
}

ProfiledPart profiledPart(const client::Record& record, bool ofKey, const serdes::Decoder& decoder,
                          const serdes::FieldName& wanted) {
    ProfiledPart made;
    if (!(ofKey ? record.key : record.value))
        return made;
    const messages::PartOf whole(record, ofKey);
    serdes::ValueSink sink(&made.json);
    const auto out = decoder.tell(whole.part(), sink, serdes::SchemaSource::Wait::Yes, nullptr);
    const auto rest = whole.part().bytes.substr(static_cast<std::size_t>(out.begin));
    if (!out.isTold() && !(out.format == serdes::Format::Json && serdes::walkJson(rest, sink)))
        made.json = jsonOfBytes(rest);
    if (wanted.part == (ofKey ? serdes::FieldName::Part::Key : serdes::FieldName::Part::Value))
        reshapeFor(wanted.steps, made.json);
    if (out.format == serdes::Format::Connect &&
        made.json.find("payload") != nullptr) // Its schema is the same in every message.
        std::erase_if(made.json.children, [](const JsonValue& member) { return member.name == "schema"; });
    if (made.json.isGroup())
        serdes::FieldOpener().unfold(made.json);
    for (auto& member : made.json.children) // The forms of a CloudEvent's data are counted together.
        if (serdes::isEventData(member.name) && member.isGroup())
            member.name = "data";
    made.format = out.format == serdes::Format::Wrapped ? out.wrappedName : serdes::formatName(out.format);
    if (out.id && out.schema)
        made.format = ProfileText::tr("%1, schema %2").arg(made.format, out.id.text());
    made.problem = out.format == serdes::Format::Number ? QString() : out.problem;
    return made;
}

PlainCell shareOf(qint64 count, qint64 all) {
    return shareCell(all > 0 ? static_cast<double>(count) / static_cast<double>(all) : -1);
}

/// In JSON the two ends are texts, so that they keep all of their digits.
PlainCell rangeOf(const FieldCounts& field) {
    if (field.least.isEmpty())
        return operations::nullCell();
    return {.text = field.least == field.most ? field.least : ProfileText::tr("%1 to %2").arg(field.least, field.most),
            .json = QJsonObject{{u"min"_s, field.least}, {u"max"_s, field.most}}};
}

/// A condition writes a text in quotes, and people read it without.
/// They stay where they tell "1" from 1.
QString shownValue(const QString& json, const FieldCounts& field) {
    const bool isMixed = field.types.contains(u"number") || field.types.contains(u"boolean");
    return !isMixed && json.startsWith(u'"') && json.size() > 2
               ? QJsonDocument::fromJson('[' + json.toUtf8() + ']')[0].toString()
               : json;
}

/// Where no value occurs twice, none is the most frequent.
PlainCell mostFrequentOf(const FieldCounts& field) {
    if (field.values.isEmpty() || (field.values.size() > 1 && field.values.first().second == 1))
        return operations::nullCell();
    return {shownValue(field.values.first().first, field)};
}

} // namespace

struct Profiler::Private final : MatchSink {
    explicit Private(ProfileOrder given)
        : order(std::move(given))
        , wanted(serdes::parseFieldName(order.field).value_or(serdes::FieldName())) {}

    void match(int worker, const wire::ScanBatch& batch, const wire::RawRecord& raw) override {
        auto& masker = maskers.at(static_cast<std::size_t>(worker));
        if (!masker)
            masker.emplace(masks, order.topic, key, value);
        const auto record = masker->mask(wire::recordOf(batch, raw));
        const auto ofKey = record ? profiledPart(*record, true, *key, wanted) : ProfiledPart();
        const auto ofValue = record ? profiledPart(*record, false, *value, wanted) : ProfiledPart();
        JsonValue headers = JsonValue::object({});
        for (const auto& header : record ? record->headers : QList<client::Header>())
            headers.children.push_back((header.value ? jsonOfHeader(*header.value) : JsonValue())
                                           .named(jsonOfBytes({header.name.begin(), header.name.end()}).text));
        qint64 sizeClass = kSmallestSizeClass;
        while (sizeClass < std::ssize(raw.key) + std::ssize(raw.value))
            sizeClass *= 4;
        if (const QString why = !record                     ? record.error()
                                : ofValue.problem.isEmpty() ? ofKey.problem
                                                            : ofValue.problem;
            !why.isEmpty())
            unread->add(why);

        const std::lock_guard lock(mutex);
        ++profile.messages;
        ++profile.sizes[sizeClass];
        profile.tombstones += raw.hasValue() ? 0 : 1;
        if (!ofValue.format.isEmpty() &&
            (profile.formats.size() < kProfiledFormatsMax || profile.formats.contains(ofValue.format)))
            ++profile.formats[ofValue.format];
        profile.withheld += record ? 0 : 1;
        profile.isMasked = profile.isMasked || (record && record->mask);
        if (!record)
            return;
        tally.add("key", ofKey.json);
        tally.add("value", ofValue.json);
        if (!headers.children.empty())
            tally.add("headers", headers);
        tally.endMessage();
    }
    void remoteData(qint64 /*offsets*/) override { profile.isSample = true; }

    const ProfileOrder order;
    const serdes::FieldName wanted;
    masking::Masks masks;
    std::shared_ptr<const serdes::Decoder> key, value;
    std::array<std::optional<masking::Masker>, wire::TopicScan::kWorkersMax> maskers;
    std::optional<serdes::Unread> unread;
    std::mutex mutex; ///< Guards the members below while the scan runs.
    Profile profile;
    FieldTally tally;
    std::shared_ptr<wire::TopicScan> scan;
    bool isStopped = false;
};

Profiler::Profiler(ProfileOrder order)
    : m_private(std::make_unique<Private>(std::move(order))) {}

Profiler::~Profiler() = default;

Result<Profile> Profiler::run(const operations::Context& context) {
    auto& d = *m_private;
    const QString& topic = d.order.topic;
    const auto schemas = registry::Registry::of(context.cluster().config);
    d.key = std::make_shared<serdes::Decoder>(d.order.key, schemas, topic);
    d.value = std::make_shared<serdes::Decoder>(d.order.value, schemas, topic);
    d.masks = TRY(masking::masksForReading(context, topic, false));
    const std::shared_ptr scan = TRY(wire::TopicScan::open(context.cluster().config));
    {
        const std::lock_guard lock(d.mutex);
        d.scan = scan;
        if (d.isStopped)
            scan->cancel();
    }
    const auto spans = scan->spans(topic, {{}, {}, true});
    if (!spans && spans.error().code == ErrorCode::Cancelled)
        return fail(ErrorCode::TimedOut, topic, ProfileText::tr("reading was stopped before the cluster answered"));
    if (!spans)
        return std::unexpected(spans.error());
    Profile empty;
    for (const auto& [partition, span] : spans->asKeyValueRange())
        if (!span.error)
            empty.offsets += empty.offsetsByPartition[partition] = std::max<qint64>(0, span.end - span.begin);
    auto& profile = d.profile;
    // Compaction leaves few messages among many offsets, so a sample that turns out small is read again, wider.
    for (qint64 size = d.order.sampleSize;; size *= kSampleGrowth) {
        profile = empty;
        d.tally = FieldTally(d.order.field);
        d.unread.emplace();
        const bool isPart = profile.isSample = size > 0 && size < profile.offsets;
        SearchOptions options;
        options.scan.readCommitted = true;
        options.remote = RemoteData::Skip;
        // Each partition gives the same share of its offsets, so a busy one weighs as much as it does in the topic.
        const double share = static_cast<double>(size) / static_cast<double>(std::max<qint64>(profile.offsets, 1));
        for (const auto& [partition, count] : profile.offsetsByPartition.asKeyValueRange())
            if (isPart)
                options.from.insert(partition, spans->value(partition).end -
                                                   std::llround(std::ceil(static_cast<double>(count) * share)));
        SearchRun search(scan, *Pattern::make(PatternKind::Text, {}), d);
        const SearchEnd end = TRY(search.run(topic, options));
        Coverage coverage = search.coverage();
        coverage.remoteOffsets = 0; // They only make the profile a sample.
        profile.gaps += caveatsOf({coverage}, profile.messages).gaps;
        if (end != SearchEnd::Finished)
            profile.gaps.append(ProfileText::tr("reading was stopped"));
        profile.times = search.histogram();
        if (!isPart || !profile.gaps.isEmpty() || profile.messages >= d.order.sampleSize / kSampleGrowth)
            break;
    }
    if (d.unread->count() > 0)
        profile.gaps.append(ProfileText::tr("the fields of %1 messages are unknown (%2)")
                                .arg(format::count(d.unread->count()), d.unread->reasons().first().first));
    if (d.tally.hasMoreFields())
        profile.gaps.append(ProfileText::tr("the topic has more fields than are listed"));
    profile.isMasked = profile.isMasked || d.masks.appliesTo(topic);
    profile.fields = d.tally.fields();
    return profile;
}

void Profiler::stop() {
    const std::lock_guard lock(m_private->mutex);
    m_private->isStopped = true;
    if (m_private->scan)
        m_private->scan->cancel();
}

QString Profile::scopeText() const {
    const QString text = isSample ? ProfileText::tr("This is a sample: the newest %1 of at most %2 messages.")
                                        .arg(format::count(messages), format::count(offsets))
                         : gaps.isEmpty()
                             ? ProfileText::tr("All committed messages were read: %1.").arg(format::count(messages))
                             : ProfileText::tr("Messages read: %1.").arg(format::count(messages));
    return isMasked ? text + u' ' + ProfileText::tr("The values are masked.") : text;
}

PlainTable Profile::fieldTable() const {
    PlainTable table{{{u"field"_s, ProfileText::tr("Field")},
                      {u"types"_s, ProfileText::tr("Types")},
                      {u"nullShare"_s, ProfileText::tr("Null or missing"), true},
                      {u"distinct"_s, ProfileText::tr("Distinct"), true},
                      {u"mostFrequent"_s, ProfileText::tr("Most frequent")},
                      {u"range"_s, ProfileText::tr("Range")}}};
    for (const auto& field : fields)
        table.rows.append({field.path,
                           {{field.path},
                            {.text = field.typeWords.join(u", "), .json = operations::listCell(field.types).json},
                            shareOf(messages - withheld - field.filled, messages - withheld),
                            field.distinct.value < 0 ? operations::nullCell() : operations::figureCell(field.distinct),
                            mostFrequentOf(field),
                            rangeOf(field)}});
    return table;
}

PlainTable Profile::valueTable(const QString& path) const {
    PlainTable table{{{u"value"_s, ProfileText::tr("Value")}, {u"count"_s, ProfileText::tr("Count"), true}}};
    if (const auto field = std::ranges::find(fields, path, &FieldCounts::path); field != fields.end())
        for (const auto& [json, count] : field->values) {
            table.rows.append(
                {json, {{shownValue(json, *field)}, operations::figureCell({count, field->valueCertainty})}});
            table.rows.last().cells.last().share =
                static_cast<double>(count) / static_cast<double>(field->values.first().second);
        }
    return table;
}

PlainTable Profile::shapeTable() const {
    PlainTable table{{{u"kind"_s, ProfileText::tr("Kind")},
                      {u"name"_s, ProfileText::tr("Name")},
                      {u"count"_s, ProfileText::tr("Count"), true},
                      {u"share"_s, ProfileText::tr("Share"), true}}};
    const auto add = [&table](const QString& id, const QString& kind, const QString& name, qint64 count, qint64 all) {
        table.rows.append({id + name, {{.text = kind, .json = id}, {name}, countCell(count), shareOf(count, all)}});
    };
    for (const auto& [name, count] : formats.asKeyValueRange())
        add(u"format"_s, ProfileText::tr("Format"), name, count, messages);
    if (tombstones > 0)
        add(u"format"_s, ProfileText::tr("Format"), ProfileText::tr("tombstone"), tombstones, messages);
    for (const auto& [most, count] : sizes.asKeyValueRange())
        add(u"size"_s, ProfileText::tr("Size"), ProfileText::tr("up to %1").arg(format::bytes(most)), count, messages);
    for (const auto& [partition, count] : offsetsByPartition.asKeyValueRange()) {
        add(u"partition"_s, ProfileText::tr("Offsets"), QString::number(partition), count, offsets);
        table.rows.last().cells[1] = {.text = ProfileText::tr("partition %1").arg(partition),
                                      .json = QString::number(partition)};
    }
    return table;
}

void declareProfiler(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    const auto query = [](const operations::Arguments& arguments,
                          operations::Context& context) -> Result<operations::Answer> {
        constexpr int kSecondsMax = 3600;
        const int sample = TRY(operations::countUpTo(arguments, u"sample"_s, INT_MAX));
        const auto wanted =
            TRY(serdes::parseFieldName(arguments.has(u"field"_s) ? arguments.text(u"field"_s) : u"key"_s));
        const QString field = talliedName(wanted);
        const auto choice = [&arguments](const QString& name) { // Only the command line passes these.
            return serdes::Choice::fromJson(QJsonDocument::fromJson(arguments.bytes(name)).object());
        };
        Profiler profiler({.topic = arguments.text(u"topic"_s),
                           .sampleSize = arguments.flag(u"all"_s) ? 0 : sample,
                           .key = choice(u"@key"_s),
                           .value = choice(u"@value"_s),
                           .field = field});
        const auto timer =
            stopAfter(std::chrono::seconds(TRY(operations::countUpTo(arguments, u"seconds"_s, kSecondsMax))),
                      [&profiler] { profiler.stop(); });
        const Profile profile = TRY(profiler.run(context));
        if (arguments.has(u"field"_s) && std::ranges::count(profile.fields, field, &FieldCounts::path) == 0)
            return fail(ErrorCode::NotFound, field,
                        ProfileText::tr("no message that was read has this field. Write it like value.customer.id"));
        operations::Answer answer{
            {{u"values"_s, ProfileText::tr("Most frequent values of %1").arg(field), profile.valueTable(field)}},
            {profile.scopeText()},
            profile.gaps.isEmpty()};
        if (!arguments.has(u"field"_s)) {
            constexpr qsizetype kHotKeys = 10;
            answer.sections.first().table.rows = answer.sections.first().table.rows.mid(0, kHotKeys);
            answer.sections.prepend({u"fields"_s, ProfileText::tr("Fields"), profile.fieldTable()});
            answer.sections.prepend(
                {u"shape"_s, ProfileText::tr("Formats, sizes and partitions"), profile.shapeTable()});
        }
        QStringList reasons = profile.gaps;
        if (const auto counted = std::ranges::find(profile.fields, field, &FieldCounts::path);
            counted != profile.fields.end() && !counted->valueCertainty.isExact())
            reasons.append(counted->valueCertainty.reason);
        if (profile.isSample)
            reasons.prepend(ProfileText::tr("only a sample was read"));
        for (auto& section : answer.sections)
            section.certainty = reasons.isEmpty() ? Certainty() : Certainty::atLeast(reasons.join(u"; "));
        return answer;
    };
    registry.add({
        .id = u"topic profile"_s,
        .title = ProfileText::tr("Show what a topic's messages are like"),
        .description = ProfileText::tr(
            "It counts formats, sizes, hot keys, and the types, nulls, values and range of each field."),
        .parameters = {{.name = u"topic"_s,
                        .help = ProfileText::tr("The topic to read."),
                        .positional = true,
                        .required = true,
                        .completion = operations::Parameter::Names::Topics},
                       {u"field"_s, Type::Text, ProfileText::tr("Count by this field, such as value.country.")},
                       {.name = u"sample"_s,
                        .type = Type::Integer,
                        .help = ProfileText::tr("Read about so many of the newest messages."),
                        .defaultValue = u"20000"_s},
                       {u"all"_s, Type::Flag, ProfileText::tr("Read all messages that are not in remote storage.")},
                       {.name = u"seconds"_s,
                        .type = Type::Integer,
                        .help = ProfileText::tr("Stop after this many seconds."),
                        .defaultValue = u"300"_s}},
        .examples = {{u"orders"_s}, {u"orders"_s, u"--field"_s, u"value.country"_s, u"--all"_s}},
        .query = query,
    });
}

} // namespace models::search
