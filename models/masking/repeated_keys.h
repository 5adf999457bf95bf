#pragma once
// Which fields of a topic's keys repeat a masked value. Once one key has done so, that field is masked in all keys of
// the topic, because a tombstone has no value to compare its key with. Any thread; the calls block.

#include "models/client/kafka_types.h"
#include "models/masking/masks.h"
#include "models/serdes/decoder.h"

#include <QDeadlineTimer>
#include <QHash>
#include <functional>
#include <mutex>

namespace models::masking {

/// What the messages of a topic show about its keys.
struct KeyRepeats {
    QStringList fields = {}; ///< Such as "key" or "key.email".
    /// False if some rule's field was in no message with a key, so that the two could not be compared.
    bool isCertain = false;
};

class RepeatedKeys {
public:
    /// Each function takes a topic.
    struct Sources {
        std::function<QStringList(const QString&)> load;
        std::function<void(const QString&, const QStringList& fields)> save;
        std::function<QList<client::Record>(const QString&)> sample; ///< It is empty if nothing could be read.
    };
    using Examine = std::function<KeyRepeats(const QList<client::Record>&)>;

    explicit RepeatedKeys(Sources sources)
        : m_sources(std::move(sources)) {}

    /// What any reader has noted so far, also for the topics whose dead letters this one holds.
    [[nodiscard]] QStringList known(const QString& topic) const;
    void note(const QString& topic, const QStringList& fields);
    /// Like known(), but samples the topic if nothing is known. The answer is kept for a while.
    KeyRepeats find(const QString& topic, const Examine& examine);

private:
    struct Found {
        KeyRepeats repeats;
        QDeadlineTimer expiry;
    };

    const Sources m_sources;
    std::mutex m_mutex; ///< Guards m_found. It is held while a topic is sampled, so that only one worker does that.
    QHash<QString, Found> m_found;
};

/// Masks the messages by the rules of `topic`, and tells which fields of their keys have repeated a masked value.
KeyRepeats findKeyRepeats(const QList<client::Record>& messages, const Masks& masks, const QString& topic,
                          const std::shared_ptr<const serdes::Decoder>& key,
                          const std::shared_ptr<const serdes::Decoder>& value);

} // namespace models::masking
