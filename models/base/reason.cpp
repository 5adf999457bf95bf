#include "models/base/reason.h"

#include "models/base/sentence_pattern.h"

#include <QSet>
#include <algorithm>
#include <mutex>

namespace models {
namespace {

/// The translations that Reason::tr() has returned. There are no more of them than the catalog has.
struct TranslatedReasons {
    struct Entry {
        const char* source = nullptr;
        SentencePattern translation;
    };

    TranslatedReasons() { toEnglish.add(QStringLiteral("%1: %2"), "%1: %2", "2"); }

    std::mutex mutex; ///< It guards the other members.
    QSet<std::pair<const char*, QString>> seen;
    std::vector<Entry> entries;
    SentenceTable toEnglish;
};

TranslatedReasons& translatedReasons() {
    static auto* const all = new TranslatedReasons; // Detached threads may still fail while the program exits.
    return *all;
}

} // namespace

QString Reason::tr(const char* source) {
    QString text = QCoreApplication::translate("models::Reason", source);
    if (text == QLatin1String(source))
        return text;
    auto& all = translatedReasons();
    const std::scoped_lock lock(all.mutex);
    if (!all.seen.contains({source, text})) {
        all.seen.insert({source, text});
        all.entries.push_back({source, SentencePattern(text)});
        all.toEnglish.add(text, source, "123456789");
    }
    return text;
}

bool Reason::mentions(const QString& text, QLatin1String words) {
    if (text.contains(words, Qt::CaseInsensitive))
        return true;
    auto& all = translatedReasons();
    const std::scoped_lock lock(all.mutex);
    return std::any_of(all.entries.cbegin(), all.entries.cend(), [&](const TranslatedReasons::Entry& each) {
        return QLatin1String(each.source).contains(words, Qt::CaseInsensitive) && each.translation.occursIn(text);
    });
}

QString Reason::inEnglish(const QString& text) {
    auto& all = translatedReasons();
    const std::scoped_lock lock(all.mutex);
    return all.toEnglish.reworded(text, [](const char* source) { return QString::fromUtf8(source); });
}

} // namespace models
