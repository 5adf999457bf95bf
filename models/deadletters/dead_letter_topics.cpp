#include "models/deadletters/dead_letter_topics.h"

#include "models/base/failure_names.h"

namespace models::deadletters {

bool isNamedForFailures(const QString& topic) {
    return isNamedForDeadLetters(topic) || isNamedForRetries(topic);
}

QStringList failureTopicsOf(const session::TopicsSnapshot& topics, const QString& topic) {
    QStringList dead;
    QStringList retries;
    for (const auto& other : topics.topics) {
        if (isDeadLetterTopicOf(other.name, topic))
            dead.append(other.name);
        else if (isRetryTopicOf(other.name, topic))
            retries.append(other.name);
    }
    return dead + retries;
}

Figure deadLetterCount(const session::TopicsSnapshot& topics, const QString& topic,
                       const QHash<QString, Figure>& waiting) {
    const bool holdsThem = isNamedForDeadLetters(topic);
    FigureSum sum;
    for (const auto& other : topics.topics)
        if (holdsThem ? other.name == topic : isDeadLetterTopicOf(other.name, topic))
            sum.add(waiting.value(
                other.name, {other.messages, other.messages < 0 ? Certainty::unknown({}) : other.messageCertainty}));
    return sum.total();
}

} // namespace models::deadletters
