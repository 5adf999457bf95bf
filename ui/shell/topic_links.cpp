#include "ui/shell/topic_links.h"

#include "models/base/language.h"

namespace ui::shell {

namespace {

constexpr int kTopicsOfferedMax = 6;
/// Counting for one topic looks at all the others. The sidebar lists the topics in trouble in any case.
constexpr int kTopicsCountedMax = 300;

/// The best matches come first.
QStringList topicsMatching(const QStringList& topics, QStringList words) {
    // Short words beside a longer one only join the sentence, as in "grant access to orders".
    const auto isShort = [](const QString& word) {
        return word.size() < 3 && std::ranges::all_of(word, [](QChar c) { return c.isLetter(); });
    };
    if (!std::ranges::all_of(words, isShort))
        words.removeIf(isShort);
    const QString wanted = words.join(u' ');
    QList<std::pair<int, QString>> scored;
    for (const QString& topic : topics)
        if (const int score = paletteScore(topic, wanted); score > 0)
            scored.append({-score, topic});
    std::ranges::sort(scored);
    QStringList names;
    for (const auto& each : scored.mid(0, kTopicsOfferedMax))
        names.append(each.second);
    return names;
}

/// The topics for a page when the user has named none. A page that counts things, such as dead letters, is offered for
/// the topics that have some.
QStringList likelyTopics(const PageSpec& spec, const QString& cluster, QStringList usual,
                         const std::function<QStringList()>& allTopics) {
    usual.removeAll(QString());
    usual.removeDuplicates();
    if (spec.subTab.count) {
        const auto withContent = [&](QStringList topics) {
            topics.removeIf([&](const QString& topic) { return spec.subTab.count(cluster, topic).text.isEmpty(); });
            return topics;
        };
        QStringList found = withContent(usual);
        if (const QStringList all = allTopics(); found.isEmpty() && all.size() <= kTopicsCountedMax)
            found = withContent(all);
        if (!found.isEmpty())
            return found;
    }
    return usual.isEmpty() ? allTopics() : usual;
}

} // namespace

QList<PaletteItem> topicLinks(const PageRegistry& pages, const Location& here, const QString& words,
                              const QStringList& usual, const std::function<QStringList()>& allTopics) {
    QList<PaletteItem> items;
    for (const PageSpec& spec : pages.entries()) {
        if (here.cluster.isEmpty() || (spec.about != kAboutTopic && spec.topicLink.text.isEmpty()))
            continue;
        const QString text = spec.topicLink.text.isEmpty() ? spec.name() : spec.topicLink.text;
        const QString keywords =
            (QStringList{text, spec.keywords} + models::language::englishOf(text)).join(u' ').remove(u'…');
        QStringList rest = words.split(u' ', Qt::SkipEmptyParts);
        if (rest.removeIf([&keywords](const QString& word) { return beginsKeyword(word, keywords); }) == 0)
            continue;
        const QStringList topics =
            rest.isEmpty() ? likelyTopics(spec, here.cluster, QStringList{pages.topicOf(here)} + usual, allTopics)
                           : topicsMatching(allTopics(), rest);
        // The words that chose the topic count as keywords too, so that the topics keep their order.
        for (const QString& topic : topics.mid(0, kTopicsOfferedMax))
            items.append({.kind = Palette::tr("Topic"),
                          .text = Palette::tr("%1: %2").arg(topic, text),
                          .note = {},
                          .location = spec.placeFor(here.cluster, topic),
                          .keywords = keywords + u' ' + rest.join(u' ')});
    }
    return items;
}

} // namespace ui::shell
