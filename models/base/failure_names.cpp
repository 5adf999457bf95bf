#include "models/base/failure_names.h"

#include <QRegularExpression>

namespace models {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kFailureNameSizeMax = 249; ///< Kafka's limit. A dead letter's header may claim any name.
constexpr QStringView kDeadWord = u"(?:dlt|dlq|dead[._-]?letters?(?:[._-]?(?:topic|queue))?)";
constexpr QStringView kRetryWord = u"retry(?:[._-]\\d+[a-z]{0,3})*";

QRegularExpression failurePattern(const QString& pattern) {
    return QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption);
}

/// The name without its last words, such as "-retry-5000". Empty if it is not named for retries.
QString retriedTopic(const QString& name) {
    static const auto suffix = failurePattern(u"[._-]%1$"_s.arg(kRetryWord));
    const qsizetype at = name.indexOf(suffix);
    return at < 0 ? QString() : name.first(at);
}

/// A name can be read in several ways, because topics may contain the same words and separators.
QStringList deadLetterOrigins(const QString& name) {
    static const auto suffix = failurePattern(u"[._-]%1$"_s.arg(kDeadWord));
    static const auto prefix = failurePattern(u"^%1[._-]$"_s.arg(kDeadWord));
    static const auto start = failurePattern(u"^%1"_s.arg(kDeadWord));
    QStringList origins;
    if (const qsizetype at = name.indexOf(suffix); at > 0)
        origins.append(name.first(at));
    if (name.contains(start))
        for (qsizetype at = 1; at < name.size(); ++at)
            if (name.first(at).contains(prefix))
                origins.append(name.sliced(at));
    // Spring Cloud Stream writes to error.TOPIC.GROUP.
    if (const QString word = u"error."_s; name.startsWith(word))
        for (qsizetype at = word.size() + 1; at < name.size(); ++at)
            if (name[at] == u'.')
                origins.append(name.first(at).sliced(word.size()));
    return origins;
}

} // namespace

bool isNamedForDeadLetters(const QString& name) {
    static const auto pattern = failurePattern(u"(?:^|[._-])%1(?:[._-]|$)"_s.arg(kDeadWord));
    return name.contains(pattern);
}

bool isNamedForRetries(const QString& name) {
    return !retriedTopic(name).isEmpty();
}

bool isDeadLetterTopicOf(const QString& name, const QString& topic) {
    return name.contains(topic) && deadLetterOrigins(name).contains(topic);
}

bool isRetryTopicOf(const QString& name, const QString& topic) {
    return !topic.isEmpty() && name.startsWith(topic) && retriedTopic(name) == topic;
}

QStringList topicsFailingInto(const QString& name) {
    if (name.size() > kFailureNameSizeMax)
        return {};
    QStringList found{name};
    for (qsizetype i = 0; i < found.size(); ++i) {
        QStringList origins = deadLetterOrigins(found[i]);
        origins.append(retriedTopic(found[i]));
        for (const auto& origin : std::as_const(origins))
            if (!origin.isEmpty() && !found.contains(origin))
                found.append(origin);
    }
    return found.sliced(1);
}

} // namespace models
