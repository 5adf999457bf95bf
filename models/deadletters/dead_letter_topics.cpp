#include "models/deadletters/dead_letter_topics.h"

#include "models/masking/failure_names.h"

namespace models::deadletters {

bool isNamedForFailures(const QString& topic) {
    return masking::isNamedForDeadLetters(topic) || masking::isNamedForRetries(topic);
}

QStringList failureTopicsOf(const session::TopicsSnapshot& topics, const QString& topic) {
    QStringList dead;
    QStringList retries;
    for (const auto& other : topics.topics) {
        if (masking::isDeadLetterTopicOf(other.name, topic))
            dead.append(other.name);
        else if (masking::isRetryTopicOf(other.name, topic))
            retries.append(other.name);
    }
    return dead + retries;
}

Figure deadLetterCount(const session::TopicsSnapshot& topics, const QString& topic) {
    const bool holdsThem = masking::isNamedForDeadLetters(topic);
    FigureSum sum;
    for (const auto& other : topics.topics)
        if (holdsThem ? other.name == topic : masking::isDeadLetterTopicOf(other.name, topic))
            sum.add({other.messages, other.messages < 0 ? Certainty::unknown({}) : other.messageCertainty});
    return sum.total();
}

} // namespace models::deadletters
