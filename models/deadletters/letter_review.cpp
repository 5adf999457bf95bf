#include "models/deadletters/letter_review.h"

#include "models/providers/provider_admin.h"
#include "models/sending/key_index.h"
#include "models/sending/sampling.h"
#include "models/sending/topic_profile.h"
#include "models/wire/admin_client.h"

#include <QCoreApplication>
#include <algorithm>

namespace models::deadletters {
namespace {

struct ReviewText {
    Q_DECLARE_TR_FUNCTIONS(DeadLetters)
};

constexpr qsizetype kReviewedAtOnce = 2'000;
constexpr qint64 kReviewedBytesAtOnce = 32 << 20;

/// Where a letter's message stands among the values of its key.
struct KeyVersion {
    LetterPlace letter;
    RestoredLetter::Original original = RestoredLetter::Original::Unknown;
    int partition = -1; ///< In the original topic.
    qint64 offset = -1;
    qint64 timestampMs = -1;
    bool hasValue = true;

    /// Offsets decide where they can be trusted, because the clocks of producers differ.
    [[nodiscard]] bool isOlderThan(const sending::StoredKey& stored) const {
        // This is the copy that an interrupted resend has left. The run looks again after it has aborted that one.
        if (!stored.isSettled && stored.timestampMs == timestampMs)
            return false;
        const bool isInSamePartition = offset >= 0 && stored.partition == partition;
        if (isInSamePartition && original == RestoredLetter::Original::Found)
            return offset < stored.offset;
        return (isInSamePartition && offset < stored.offset) || timestampMs < stored.timestampMs;
    }
    [[nodiscard]] bool isOlderThanAnyOf(const QList<sending::StoredKey>& stored) const {
        return std::ranges::any_of(stored, [this](const sending::StoredKey& each) { return isOlderThan(each); });
    }
    [[nodiscard]] bool isOlderThan(const KeyVersion& other) const {
        const bool areBothFound = original == RestoredLetter::Original::Found && other.original == original;
        if (partition == other.partition && (areBothFound || timestampMs == other.timestampMs))
            return std::tie(offset, letter) < std::tie(other.offset, other.letter);
        return std::tie(timestampMs, letter) < std::tie(other.timestampMs, other.letter);
    }
};

class CompactedTopicsWatch final : public NewerValueWatch {
public:
    void add(const QString& topic, std::unique_ptr<sending::KeyIndex> index,
             const QHash<QByteArray, KeyVersion>& newest) {
        for (const auto& [key, version] : newest.asKeyValueRange())
            m_letters.insert(version.letter, {index.get(), key, version});
        m_indexes[topic] = std::move(index);
    }

    Result<void> catchUp() override {
        for (const auto& [topic, index] : m_indexes) {
            index->read({.countsUnsettledTombstones = true}); // The run's own transaction holds back what follows it.
            if (!index->gap().isEmpty())
                return fail(ErrorCode::Busy, ReviewText::tr("check %1 for newer values").arg(topic), index->gap());
        }
        return {};
    }

    [[nodiscard]] bool hasNewerValue(const LetterPlace& letter) const override {
        const auto found = m_letters.constFind(letter);
        return found != m_letters.cend() && found->version.isOlderThanAnyOf(found->index->find(found->key));
    }

private:
    struct WatchedLetter {
        const sending::KeyIndex* index = nullptr;
        QByteArray key;
        KeyVersion version;
    };
    std::map<QString, std::unique_ptr<sending::KeyIndex>> m_indexes; ///< By topic.
    QHash<LetterPlace, WatchedLetter> m_letters;
};

class Reviewer {
public:
    explicit Reviewer(const ReviewRequest& request)
        : m_request(request)
        , m_originals(request.config, request.isCancelled) {}

    Result<LetterReview> run() {
        auto reader = TRY(RangeReader::open(m_request.config, m_request.topic, RangeReader::Isolation::Committed,
                                            m_request.isCancelled));
        TRY(reader.read(m_request.ranges, [this](const client::Record& letter) {
            m_pending.append(letter);
            m_pendingBytes += letter.sizeBytes();
            const bool isFull = m_pending.size() >= kReviewedAtOnce || m_pendingBytes >= kReviewedBytesAtOnce;
            return isFull ? restorePending() : Result<void>();
        }));
        TRY(restorePending());
        for (const auto& [topic, newest] : m_newest.asKeyValueRange())
            compareWithTopic(topic, newest);
        return m_review;
    }

private:
    Result<void> restorePending() {
        m_pendingBytes = 0;
        for (const auto& letter : TRY(m_originals.restore(std::exchange(m_pending, {})))) {
            if (m_request.visit)
                m_request.visit(letter);
            if (!m_request.findsNewerValues || !letter.failure || letter.hasNothingToSend())
                continue;
            const auto key = m_request.sentKeyOf ? m_request.sentKeyOf(letter.record) : letter.record.key;
            if (key && TRY(isCompacted(letter.failure->topic)))
                note(letter, *key);
        }
        return {};
    }

    Result<bool> isCompacted(const QString& topic) {
        if (const auto known = m_isCompacted.constFind(topic); known != m_isCompacted.cend())
            return *known;
        const auto answer = providers::openAdmin(m_request.config)->configs({client::ResourceKind::Topic, topic});
        if (!answer && sending::isTemporary(answer.error()))
            return std::unexpected(answer.error());
        const QString policy = sending::settingsOf(answer).value(QStringLiteral("cleanup.policy"));
        if (policy.isEmpty() && (answer || answer.error().code != ErrorCode::NotFound))
            m_review.doubts.append({sending::Finding::Level::Note,
                                    ReviewText::tr("Samsa cannot read the settings of %1. If it is compacted, these "
                                                   "messages replace the values of their keys, even newer ones.")
                                        .arg(topic)});
        return *m_isCompacted.insert(topic, policy.contains(u"compact"));
    }

    /// Keeps the newest letter of each key.
    void note(const RestoredLetter& letter, const QByteArray& key) {
        const DeadLetter& failure = *letter.failure;
        const client::Record& record = letter.record;
        // What has become of the original says nothing about another key.
        KeyVersion version{{record.partition, record.offset},
                           key == record.key ? letter.original : RestoredLetter::Original::Unknown,
                           failure.partition,
                           failure.offset,
                           failure.timestampMs >= 0 ? failure.timestampMs : record.timestampMs,
                           record.value.has_value()};
        auto& newest = m_newest[failure.topic];
        const auto known = newest.find(key);
        if (known == newest.end()) {
            newest.insert(key, version);
            return;
        }
        if (known->isOlderThan(version))
            std::swap(*known, version);
        m_review.outdated.insert(version.letter);
    }

    void compareWithTopic(const QString& topic, const QHash<QByteArray, KeyVersion>& newest) {
        auto index = std::make_unique<sending::KeyIndex>(m_request.config, topic, newest.keys(),
                                                         sending::KeyIndex::Scope::TheseKeys);
        index->read({.isCancelled = m_request.isCancelled, .countsUnsettledTombstones = true});
        for (auto it = newest.cbegin(); it != newest.cend(); ++it) {
            // Compaction removes a value only for a newer message, which may be a tombstone that has gone since.
            const bool wasReplaced = it->original == RestoredLetter::Original::Removed && it->hasValue;
            if (wasReplaced || it->isOlderThanAnyOf(index->find(it.key())))
                m_review.outdated.insert(it->letter);
        }
        if (index->gap().isEmpty()) {
            m_watch->add(topic, std::move(index), newest);
            m_review.watch = m_watch;
            return;
        }
        m_review.doubts.append(
            sending::Finding::harm(sending::HarmKind::Overwriting,
                                   ReviewText::tr("%1 is compacted, and Samsa could not check all of it for newer "
                                                  "values (%2). These messages may replace some.")
                                       .arg(topic, index->gap())));
    }

    const ReviewRequest& m_request;
    Originals m_originals;
    QList<client::Record> m_pending;
    qint64 m_pendingBytes = 0;
    QHash<QString, bool> m_isCompacted;
    QMap<QString, QHash<QByteArray, KeyVersion>> m_newest; ///< By compacted topic and key.
    const std::shared_ptr<CompactedTopicsWatch> m_watch = std::make_shared<CompactedTopicsWatch>();
    LetterReview m_review;
};

} // namespace

Result<LetterReview> reviewLetters(const ReviewRequest& request) {
    return request.ranges.isEmpty() ? LetterReview() : Reviewer(request).run();
}

} // namespace models::deadletters
