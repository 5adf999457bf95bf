#include "models/sending/sender.h"

#include "models/base/format.h"
#include "models/changes/masked_messages.h"
#include "models/masking/substitute_finder.h"
#include "models/sending/batch_gate.h"
#include "models/sending/checks.h"
#include "models/sending/compression.h"
#include "models/sending/text.h"
#include "models/sending/tombstones.h"
#include "models/wire/batch_producer.h"
#include "models/wire/packing.h"

#include <QDateTime>
#include <algorithm>

namespace models::sending {
namespace {

/// The connection may ask for smaller batches than the topics allow.
qint64 withinBatchSize(qint64 bytes, const client::ClientConfig& config) {
    const qint64 own = config.properties.value(QStringLiteral("batch.size")).toLongLong();
    return own > 0 ? std::min(own, bytes) : bytes;
}

/// How far a batch of several messages is filled. Compression can make it a little larger.
qint64 filledBytesMax(const client::BulkProducer::Options& sizes, const Transfer& transfer) {
    return withinBatchSize(std::min(sizes.batchBytesMax, sizes.messageBytesMax) / 10 * 9, transfer.config);
}

} // namespace

/// What the messages to one topic have to pass.
struct Sender::Route {
    explicit Route(AdmissionPointer admitted)
        : admission(std::move(admitted)) {}

    const AdmissionPointer admission;
    const Transfer& transfer = admission->transfer();
    const bool needsKeys = transfer.target.isCompacted();
    const bool looksUpKeys = Tombstones::appliesTo(transfer);
    const qint64 bytesMax = transfer.target.messageBytesMax().value_or(INT64_MAX);
    Tombstones tombstones{transfer, admission->m_inspection.index};
    bool searchesSubstitutes = false;
    bool hasAdmittedMasks = transfer.areMasked || admission->m_hasMaskedHarm;
    /// It becomes 0 once such a message has been allowed.
    qint64 expiredBeforeMs =
        transfer.hasTimestamps ? sending::expiredBeforeMs(transfer.target, QDateTime::currentMSecsSinceEpoch()) : 0;
    bool checksKeys = transfer.isStream && Admission::isAtRiskOfMaskedKeys(transfer); ///< A plan checks all others.
    /// The lines of a compacted topic cannot be null, so an empty value was probably meant as a tombstone.
    bool doubtsEmptyValues = transfer.isStream && needsKeys && transfer.messages.tombstones == 0;
    /// The plan of a stream that may have tombstones does not know whether it has any values.
    bool awaitsValue = transfer.isStream && transfer.messages.tombstones > 0;
    bool hasSentNull = false;
    bool hasSentTombstone = false; ///< It is a null value with a key that was looked up.
    std::unique_ptr<masking::SubstituteFinder> finder;
};

Sender::Sender(const client::ApprovedPlan& approved, operations::Context& context,
               const QList<AdmissionPointer>& admissions, Listener listener)
    : m_approved(approved)
    , m_context(context)
    , m_listener(std::move(listener)) {
    for (const auto& admission : admissions) {
        auto& route = m_routes[admission->transfer().target.topic] = std::make_unique<Route>(admission);
        route->searchesSubstitutes = Admission::mayHideSubstitutes(route->transfer, context.cluster()) &&
                                     !route->hasAdmittedMasks && !admission->m_inspection.excludesSubstitutes;
        for (const auto& finding : admission->findings())
            m_heard.append(finding.text);
    }
    m_main = m_routes.at(admissions.first()->transfer().target.topic).get();
}

Sender::~Sender() = default;

Sender::Route& Sender::routeTo(const QString& topic) {
    if (topic.isEmpty())
        return *m_main;
    auto& route = m_routes[topic];
    if (!route) { // A plan does not see every one of very many dead letters. Nothing is known of their topics.
        Transfer transfer = m_main->transfer;
        transfer.target = {.topic = topic};
        route = std::make_unique<Route>(AdmissionPointer(new Admission(std::move(transfer))));
        route->searchesSubstitutes = Admission::mayHideSubstitutes(route->transfer, m_context.cluster());
    }
    return *route;
}

client::ClientConfig Sender::producerConfig() const {
    const Transfer& transfer = m_main->transfer;
    const auto partitioner = transfer.partitioner.partitioner;
    const bool isConfigured = !partitioner || partitioner == client::partitionerOf(transfer.config);
    auto config = isConfigured ? transfer.config : client::withPartitioner(transfer.config, *partitioner);
    config.properties.insert(QStringLiteral("compression.type"), codecOf(transfer));
    return config;
}

client::BulkProducer::Options Sender::withSizes(client::BulkProducer::Options options) const {
    constexpr qint64 kUsualBytesMax = 1 << 20;
    const auto limit = m_main->transfer.target.messageBytesMax();
    const bool hasOneTopic = m_routes.size() == 1 && m_routes.contains(options.topic);
    if (limit && hasOneTopic) {
        options.messageBytesMax = *limit;
        return options;
    }
    options.fillsBatches = false;
    // Without a known limit, the broker decides about a message that the plan has seen.
    const Transfer& transfer = m_main->transfer;
    options.messageBytesMax =
        std::max({kUsualBytesMax, transfer.source.messageBytesMax, 2 * transfer.messages.largestBatchBytes});
    for (const auto& [topic, route] : m_routes) {
        if (const auto own = route->transfer.target.messageBytesMax()) {
            options.messageBytesMax = std::max(options.messageBytesMax, *own);
            options.batchBytesMax = std::min(options.batchBytesMax, *own);
        }
    }
    return options;
}

Result<void> Sender::checkAdmitted() const {
    operations::Plan unused;
    for (const auto& [topic, route] : m_routes)
        TRY(addFindings(route->admission->findings(), {}, unused));
    return {};
}

Result<void> Sender::open(client::BulkProducer::Options options) {
    TRY(checkAdmitted());
    m_producer.reset();
    options = withSizes(std::move(options));
    if (wire::compresses(codecOf(m_main->transfer))) {
        // librdkafka applies its limit for a message before compression. check() applies the topic's after it.
        constexpr qint64 kUncompressedBytesMax = 32 << 20;
        options.batchBytesMax = filledBytesMax(options, m_main->transfer);
        options.messageBytesMax = std::max(options.messageBytesMax, kUncompressedBytesMax);
    }
    m_producer = TRY(client::BulkProducer::open(m_approved, producerConfig(), options));
    return {};
}

bool Sender::openForBatches(const client::BulkProducer::Options& options, const QString& group) {
    auto sizes = withSizes(options);
    sizes.batchBytesMax = filledBytesMax(sizes, m_main->transfer);
    m_producer.reset();
    if (checkAdmitted())
        m_producer = wire::BatchProducer::open(m_approved, producerConfig(), sizes, group);
    return m_producer != nullptr;
}

Result<std::shared_ptr<const BatchGate>> Sender::batchGate(bool keepsPartitions) {
    Route& route = *m_main;
    const Transfer& transfer = route.transfer;
    if (dynamic_cast<wire::BatchProducer*>(m_producer.get()) == nullptr || transfer.isStream)
        return nullptr;
    if (route.searchesSubstitutes && !route.finder)
        TRY(openFinder(route));
    if (route.searchesSubstitutes)
        return nullptr;
    const qint64 bytesMax = transfer.target.messageBytesMax().value_or(client::BulkProducer::Options().batchBytesMax);
    return std::shared_ptr<const BatchGate>(
        new BatchGate({.partitioner = keepsPartitions ? std::nullopt : client::partitionerOf(producerConfig()),
                       .partitionCount = transfer.target.partitionCount,
                       .needsKeys = route.needsKeys,
                       .routesTombstones = route.looksUpKeys,
                       .expiredBeforeMs = route.expiredBeforeMs,
                       .bytesMax = withinBatchSize(bytesMax, transfer.config),
                       .codec = chosenCodec(transfer.config),
                       .topicCodec = storedCodec(transfer.target)}));
}

Result<void> Sender::forward(const PassedBatch& batch) {
    for (const auto& key : batch.keys())
        m_main->tombstones.noteValue(key);
    m_delivered += batch.batch().count;
    return dynamic_cast<wire::BatchProducer&>(*m_producer).forward(batch.batch());
}

Result<void> Sender::initTransactions(std::chrono::milliseconds timeout) {
    return m_producer->initTransactions(timeout);
}

Result<void> Sender::begin() {
    m_delivered = 0;
    m_copies.clear();
    return m_producer->begin();
}

Result<QList<client::StoredAt>> Sender::flush(std::chrono::milliseconds timeout) {
    const auto all = TRY(m_producer->flush(timeout));
    QList<client::StoredAt> places;
    for (qsizetype i = 0; i < all.size(); ++i)
        if (!std::ranges::binary_search(m_copies, i))
            places.append(all[i]);
    return places;
}

Result<void> Sender::sendEntry(const client::Record& entry, const QString& topic) {
    return m_producer->send(entry, 0, {}, topic);
}

Result<void> Sender::commit(const QString& group, const QList<client::CommittedOffset>& offsets,
                            std::chrono::milliseconds timeout) {
    return m_producer->commit(group, offsets, timeout);
}

std::optional<QList<client::BulkProducer::Loss>> Sender::settle(std::chrono::milliseconds timeout) {
    auto* producer = dynamic_cast<client::BulkProducer*>(m_producer.get());
    return producer != nullptr ? producer->settle(timeout) : std::nullopt;
}

void Sender::warn(const QString& text) {
    if (text.isEmpty() || m_heard.contains(text))
        return;
    m_heard.append(text);
    if (m_listener)
        m_listener(text);
    else
        m_notes.append(text);
}

Result<void> Sender::report(const Finding& finding) {
    if (finding.kind)
        if (const auto allowed = operations::checkAllowed({{*finding.kind, finding.text}}, m_context.allowed());
            !allowed)
            return refuse(allowed.error().code, allowed.error().why);
    warn(finding.text);
    return {};
}

std::unexpected<Error> Sender::refuse(ErrorCode code, const QString& why) {
    m_hasRefused = true;
    return fail(code, {}, why);
}

Result<void> Sender::admitMasked(const QStringList& fields) {
    return m_main->hasAdmittedMasks ? Result<void>() : admitMasked(*m_main, fields);
}

Result<void> Sender::admitMasked(Route& route, const QStringList& fields) {
    const Transfer& transfer = route.transfer;
    operations::Plan plan;
    const auto admitted = changes::admitMessages(m_context, plan,
                                                 {.topics = {transfer.target.topic},
                                                  .areMasked = true,
                                                  .mayBeRepair = transfer.source.topic.isEmpty(),
                                                  .fields = fields});
    if (!admitted)
        return refuse(admitted.error().code, admitted.error().why);
    for (const auto& harm : std::as_const(plan.harms))
        TRY(report(Finding::harm(harm.kind, harm.text)));
    changes::rememberMaskedTopics(m_context, plan);
    route.hasAdmittedMasks = true;
    route.searchesSubstitutes = false;
    return {};
}

Result<void> Sender::openFinder(Route& route) {
    route.finder = TRY(masking::SubstituteFinder::open(m_context, route.transfer.target.topic));
    route.searchesSubstitutes = route.searchesSubstitutes && route.finder->isActive();
    route.checksKeys = route.checksKeys && route.finder->hasRules();
    return {};
}

Result<void> Sender::checkFirstValue(Route& route, const client::Record& record) {
    route.awaitsValue = false;
    Transfer ofValue = route.transfer;
    ofValue.messages.add(record);
    for (const auto& finding : checkPartitioner(ofValue))
        if (finding.kind)
            TRY(report(finding));
    return {};
}

Result<void> Sender::checkKey(Route& route, const client::Record& record) {
    if (!route.finder->mayHaveMaskedKey(record))
        return {};
    TRY(report(Admission::maskedKeysFinding(route.transfer)));
    route.checksKeys = false;
    return {};
}

Result<void> Sender::checkSubstitutes(Route& route, const client::Record& record) {
    const bool wasInDoubt = route.finder->isInDoubt();
    if (const QStringList fields = Admission::substitutesIn(record, route.transfer, *route.finder); !fields.isEmpty())
        return admitMasked(route, fields);
    const bool isNewDoubt = !wasInDoubt && route.finder->isInDoubt();
    if (isNewDoubt && route.transfer.origin != Transfer::Origin::Form)
        warn(Admission::doubtText(m_context.cluster()));
    return {};
}

Result<void> Sender::check(Route& route, const client::Record& record) {
    const QString& topic = route.transfer.target.topic;
    if (route.needsKeys && !record.key)
        return refuse(ErrorCode::Invalid, Text::tr("it has no key, and %1 is compacted").arg(topic));
    // No message is near the limit unless its content or its headers are, and few are.
    constexpr qint64 kOverheadBytesMax = 100, kHeaderOverheadBytesMax = 10;
    const qint64 contentBytes = record.sizeBytes();
    if (contentBytes + kOverheadBytesMax + kHeaderOverheadBytesMax * record.headers.size() > route.bytesMax)
        if (const qint64 bytes = limitedBytesOf(record, route.transfer); bytes > route.bytesMax)
            return refuse(ErrorCode::Refused,
                          (wouldFitCompressed(record, route.transfer)
                               ? Text::tr("it takes %1 bytes, and %2 accepts at most %3 (max.message.bytes). It would "
                                          "fit with compression (-z zstd)")
                               : Text::tr("it takes %1 bytes, and %2 accepts at most %3 (max.message.bytes)"))
                              .arg(format::count(bytes), topic, format::count(route.bytesMax)));
    if (record.timestampMs >= 0 && record.timestampMs < route.expiredBeforeMs) {
        TRY(report(expiringMessages(route.transfer)));
        route.expiredBeforeMs = 0;
    }
    if (route.doubtsEmptyValues && record.value && record.value->isEmpty()) {
        TRY(report(Finding::harm(HarmKind::Overwriting,
                                 Text::tr("A line has an empty value, which %1 would store in place of its key's "
                                          "value. To delete the key instead, send a tombstone (--tombstones).")
                                     .arg(topic))));
        route.doubtsEmptyValues = false;
    }
    if (route.awaitsValue && record.value)
        TRY(checkFirstValue(route, record));
    if (!route.finder && (route.checksKeys || route.searchesSubstitutes))
        TRY(openFinder(route));
    if (route.checksKeys)
        TRY(checkKey(route, record));
    return route.searchesSubstitutes ? checkSubstitutes(route, record) : Result<void>();
}

template <class Deliver>
Result<void> Sender::pass(Route& route, const client::Record& record, int partition, const Deliver& deliver) {
    TRY(check(route, record));
    const Transfer& transfer = route.transfer;
    const bool isFirstNull = !record.value && !std::exchange(route.hasSentNull, true);
    if (isFirstNull && !transfer.target.mayBeCompacted() && !transfer.isCopy())
        warn(notCompactedText(transfer.target.topic));
    if (!route.looksUpKeys || !record.key)
        return deliver(record, partition);
    if (record.value) {
        route.tombstones.noteValue(*record.key);
        return deliver(record, partition);
    }
    const auto places = route.tombstones.place(*record.key, partition);
    if (!std::exchange(route.hasSentTombstone, true))
        warn(route.tombstones.uncheckedText());
    if (route.tombstones.hasGuessed())
        TRY(report(misplacedTombstones(transfer.target.topic)));
    client::Record tombstone = record;
    for (const auto& place : places) {
        tombstone.key = place.key;
        TRY(deliver(tombstone, place.partition));
    }
    return {};
}

Result<void> Sender::send(const client::Record& record, int partition, const std::function<bool()>& keepWaiting,
                          const QString& topic) {
    Route& route = routeTo(topic);
    const qsizetype first = m_delivered;
    return pass(route, record, partition, [&](const client::Record& message, int place) {
        if (m_delivered++ != first)
            m_copies.append(m_delivered - 1);
        // The producer has only the partitioner of the first topic.
        if (place < 0 && &route != m_main && route.transfer.target.partitionCount > 0)
            place = route.transfer.partitioner.partitionOf(message.key, route.transfer.target.partitionCount);
        return m_producer->send(message, place, keepWaiting, topic);
    });
}

QStringList Sender::notes() const {
    QStringList notes = m_notes;
    for (const auto& [topic, route] : m_routes)
        for (const auto& finding : route->hasSentNull ? route->tombstones.findings() : QList<Finding>())
            if (!m_heard.contains(finding.text))
                notes.append(finding.text);
    if (m_main->transfer.isStream && m_main->transfer.messages.tombstones > 0 && !m_main->hasSentNull)
        notes.append(Text::tr("No tombstone was sent, so no key was deleted."));
    return notes;
}

QStringList Sender::keyNotes() const {
    QStringList notes;
    for (const auto& [topic, route] : m_routes)
        for (const auto& line : route->tombstones.lines())
            if (!route->admission->lines().contains(line))
                notes.append(Text::tr("%1: %2").arg(line.what, line.after));
    return notes;
}

} // namespace models::sending
