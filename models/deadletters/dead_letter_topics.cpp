#include "models/deadletters/dead_letter_topics.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace models::deadletters {
namespace {

const QString kDeadWord = u"(?:dlt|dlq|dead[._-]?letters?(?:[._-]?(?:topic|queue))?)"_s;
const QString kRetryWord = u"retry(?:[._-]\\d+)?"_s;

QRegularExpression namePattern(const QString& pattern) {
    return QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption);
}

/// Whether `name` is `topic` with a word such as "dlq" before or after it.
bool isDeadLetterTopicOf(const QString& name, const QString& topic) {
    static const auto suffix = namePattern(u"^[._-]%1$"_s.arg(kDeadWord));
    static const auto prefix = namePattern(u"^%1[._-]$"_s.arg(kDeadWord));
    return (name.startsWith(topic) && name.sliced(topic.size()).contains(suffix)) ||
           (name.endsWith(topic) && name.chopped(topic.size()).contains(prefix)) ||
           (name.startsWith(u"error.") && QStringView(name).sliced(6).startsWith(topic + u'.')); // Spring Cloud Stream
}

bool isRetryTopicOf(const QString& name, const QString& topic) {
    static const auto suffix = namePattern(u"^[._-]%1$"_s.arg(kRetryWord));
    return name.startsWith(topic) && name.sliced(topic.size()).contains(suffix);
}

bool isNamedForDeadLetters(const QString& topic) {
    static const auto pattern = namePattern(u"(?:^|[._-])%1(?:[._-]|$)"_s.arg(kDeadWord));
    return topic.contains(pattern);
}

} // namespace

bool isNamedForFailures(const QString& topic) {
    static const auto retry = namePattern(u"[._-]%1$"_s.arg(kRetryWord));
    return isNamedForDeadLetters(topic) || topic.contains(retry);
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

Figure deadLetterCount(const session::TopicsSnapshot& topics, const QString& topic) {
    const bool holdsThem = isNamedForDeadLetters(topic);
    FigureSum sum;
    for (const auto& other : topics.topics)
        if (holdsThem ? other.name == topic : isDeadLetterTopicOf(other.name, topic))
            sum.add({other.messages, other.messages < 0 ? Certainty::unknown({}) : other.messageCertainty});
    return sum.total();
}

} // namespace models::deadletters
