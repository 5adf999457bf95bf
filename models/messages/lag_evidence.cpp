#include "models/messages/lag_evidence.h"

#include "models/base/format.h"
#include "models/masking/masker.h"
#include "models/messages/partition_sample.h"
#include "models/messages/topic_decoding.h"
#include "models/registry/registry.h"

#include <QCoreApplication>
#include <QJsonArray>

namespace models::messages {

using namespace Qt::StringLiterals;

namespace {

struct EvidenceText {
    Q_DECLARE_TR_FUNCTIONS(LagEvidence)
};

constexpr qint64 kComparedBefore = 200;
constexpr qsizetype kComparedAfter = 500; ///< The default of max.poll.records.
constexpr qint64 kKeysSampled = 2000;
constexpr qsizetype kHotKeysMax = 5;
constexpr int kHotKeyLengthMax = 80;
constexpr int kShownFieldsMax = 500;

/// Decodes and masks the messages of one source.
struct EvidenceReader {
    explicit EvidenceReader(const EvidenceSource& source)
        : key(std::make_shared<serdes::Decoder>(source.key, registry::Registry::of(source.config), source.topic))
        , value(std::make_shared<serdes::Decoder>(source.value, registry::Registry::of(source.config), source.topic))
        , masker(source.masks, source.topic, key, value) {}

    QList<client::Record> masked(QList<client::Record> records) {
        for (auto& record : records)
            record = masker.maskOrWithhold(record);
        return records;
    }
    [[nodiscard]] serdes::Reading read(const client::Record& record, bool ofKey) const {
        const PartOf part(record, ofKey);
        const auto& decoder = ofKey ? *key : *value;
        serdes::NullSink nothing; // Decoder::read() does not wait for schemas.
        decoder.tell(part.part(), nothing, serdes::SchemaSource::Wait::Yes, nullptr);
        return decoder.read(part.part(), kShownFieldsMax);
    }
    [[nodiscard]] QString keyText(const client::Record& record) const {
        (void)read(record, true);
        bool pending = false;
        return key->preview(PartOf(record, true).part(), kHotKeyLengthMax, &pending);
    }

    std::shared_ptr<const serdes::Decoder> key, value;
    masking::Masker masker;
};

/// A key that masking hides or removes looks like every other, so its substitute must not be shown as the key.
QString hotKeyText(const client::Record& stored, const EvidenceSource& source, EvidenceReader& reader) {
    const auto shown = reader.masked({stored}).first();
    const bool isHidden = std::ranges::any_of(source.masks.rulesFor(source.topic), [](const masking::Rule& rule) {
        return rule.field == u"key" && (rule.method == masking::Method::Hide || rule.method == masking::Method::Remove);
    });
    if (!shown.key || isHidden)
        return EvidenceText::tr("(masked)");
    return shown.key == stored.key ? reader.keyText(shown) : EvidenceText::tr("%1 (masked)").arg(reader.keyText(shown));
}

QString hotKeysSummary(const HotKeys& hot, qint64 keyless) {
    const auto share = [&hot](qint64 count) {
        return format::percent(static_cast<double>(count) / static_cast<double>(hot.sampled));
    };
    const QString sampled = format::count(hot.sampled);
    if (hot.sampled == 0)
        return EvidenceText::tr("The partition has no messages whose keys could be counted.");
    if (keyless * 2 > hot.sampled)
        return EvidenceText::tr("Of its newest %1 messages, %2 have no key, so their producers chose this partition.")
            .arg(sampled, share(keyless));
    if (hot.keys.isEmpty())
        return EvidenceText::tr("No key occurs twice among its newest %1 messages.").arg(sampled);
    const auto& first = hot.keys.first();
    constexpr qint64 kStandsOutOneIn = 10;
    return (first.count * kStandsOutOneIn >= hot.sampled
                ? EvidenceText::tr("The key %1 is in %2 of its newest %3 messages.")
                : EvidenceText::tr("No key dominates: the most frequent one, %1, is in %2 of its newest %3 messages."))
        .arg(first.key, share(first.count), sampled);
}

} // namespace

Result<StuckMessage> readStuckMessage(const EvidenceSource& source, int partition, qint64 offset) {
    auto sample = TRY(PartitionSample::open(source.config, source.topic, partition));
    EvidenceReader reader(source);
    const auto unread = reader.masked(TRY(sample.from(offset, 1 + kComparedAfter)));
    if (unread.isEmpty())
        return fail(ErrorCode::NotFound, EvidenceText::tr("read partition %1 of %2").arg(partition).arg(source.topic),
                    EvidenceText::tr("no committed message follows offset %1").arg(format::count(offset)));
    const auto& record = unread.first();
    const auto before = reader.masked(TRY(sample.before(record.offset, kComparedBefore)));
    return StuckMessage{source.topic, record, differenceOf(record, before, unread.sliced(1), *reader.value),
                        reader.read(record, true), reader.read(record, false)};
}

QJsonObject toJson(const StuckMessage& message) {
    QJsonArray differences;
    for (const auto& each : message.difference.found)
        differences.append(
            QJsonObject{{u"kind"_s, toId(each.kind)}, {u"text"_s, QString(each.headline + u' ' + each.usual)}});
    const auto known = [](qint64 value) { return value < 0 ? QJsonValue() : QJsonValue(value); };
    return {{u"topic"_s, message.topic},
            {u"partition"_s, message.record.partition},
            {u"offset"_s, message.record.offset},
            {u"timestamp"_s, known(message.record.timestampMs)},
            {u"compared"_s, message.difference.compared},
            {u"differences"_s, differences},
            {u"laterOffset"_s, known(message.difference.laterOffset)},
            {u"previousOffset"_s, known(message.difference.previousOffset)},
            {u"summary"_s, message.difference.summary}};
}

Result<HotKeys> readHotKeys(const EvidenceSource& source, int partition) {
    auto sample = TRY(PartitionSample::open(source.config, source.topic, partition));
    const auto records = TRY(sample.before(sample.end(), kKeysSampled));
    struct Tally {
        const client::Record* newest = nullptr;
        qint64 count = 0;
    };
    // The stored keys are counted, because masking may give different keys the same substitute.
    QHash<QByteArray, Tally> byKey;
    qint64 keyless = 0;
    for (const auto& record : records) {
        if (!record.key) {
            ++keyless;
            continue;
        }
        auto& tally = byKey[*record.key];
        tally = {&record, tally.count + 1};
    }
    auto tallies = byKey.values();
    std::ranges::sort(tallies, std::greater(),
                      [](const Tally& tally) { return std::pair(tally.count, tally.newest->offset); });
    EvidenceReader reader(source);
    HotKeys hot{records.size()};
    for (const auto& tally : tallies.mid(0, kHotKeysMax))
        if (tally.count > 1)
            hot.keys.append({hotKeyText(*tally.newest, source, reader), tally.count});
    hot.summary = hotKeysSummary(hot, keyless);
    return hot;
}

QJsonObject toJson(const HotKeys& keys) {
    QJsonArray counted;
    for (const auto& each : keys.keys)
        counted.append(QJsonObject{{u"key"_s, each.key}, {u"count"_s, each.count}});
    return {{u"sampled"_s, keys.sampled}, {u"keys"_s, counted}, {u"summary"_s, keys.summary}};
}

} // namespace models::messages
