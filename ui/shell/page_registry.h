#pragma once
// What the window knows of a page before it has been made. Each feature exports its PageSpecs from page_specs.h.

#include "ui/shell/page.h"

namespace ui::shell {

/// An action of a page that the palette also offers while another page is shown.
struct PageCommand {
    QString id;   ///< The ID of the action, such as "topics.create".
    QString text; ///< The text of the action.
    bool needsSelection = false;
    QString keywords = {}; ///< See PageSpec::keywords.
};

/// The sidebar leaves a gap between sections.
enum class Section { Data, Services, Cluster };

/// What stands after a page's title, such as "14". A text alone is a count without a doubt.
struct PageCount {
    PageCount() = default;
    PageCount(QString shown, QString reason = {})
        : text(std::move(shown))
        , doubt(std::move(reason)) {}

    QString text;
    QString doubt; ///< Sentences that say why it is not exact.
    bool operator==(const PageCount&) const = default;
};

/// Pages of one family are sub-tabs under one title, in the order of `position`. They share the Location's name.
/// Pages with the same position are views of one sub-tab, which leads to the first of them.
struct SubTab {
    QString family = {}; ///< Such as "topic", "send" or "groups". A page without a family may still have a title here.
    QString title = {};
    int position = 0;
    std::function<PageCount(const QString& cluster, const QString& name)> count = {};
    /// Whether the sub-tab is listed for this name while another is open. The palette offers it in any case.
    std::function<bool(const QString& cluster, const QString& name)> suits = {};
};

/// How a page is offered for one topic: by the palette, and perhaps by a button on all pages of that topic.
struct TopicLink {
    QString text = {}; ///< "Give access…"
    bool isButton = false;
    QString viewKey = {};     ///< The key of the view that names the topic. If it is empty, the Location's name does.
    bool isUnderMore = false; ///< The button is an entry of the header's More.
};

struct PageSpec {
    /// `cluster` is the key of a Location. It returns null if there is no such cluster. Each tab makes one page of
    /// a kind when that is first shown, and keeps it.
    using Factory = std::function<Page*(PageContext& context, const QString& cluster, QWidget* parent)>;

    QString kind;
    QString title; ///< The translated name in the sidebar. A page without one is not listed there.
    Factory make;
    QString about = {};        ///< What a Location's name is, if pages share it. Usually empty or kAboutTopic.
    bool requiresName = false; ///< The page has no list, so it always shows one named thing.
    std::function<PageCount(const QString& cluster)> count = {}; ///< What the sidebar shows after the title.
    QList<PageCommand> commands = {};
    Section section = Section::Data;
    QString icon = {}; ///< A name in resources/icons, for the sidebar and the tab.
    SubTab subTab = {};
    /// Whether the sidebar and the sub-tabs list the page for this cluster. The palette offers it in any case.
    std::function<bool(const QString& cluster)> isListed = {};
    /// Returns the place on this page that is shown instead, such as the section of the manual about a subject.
    std::function<Location(const Location& place)> redirect = {};
    /// False for a page that works while its cluster is stopped or unreachable, and says so itself.
    bool needsConnection = true;
    /// Whether the page keeps its work in progress in tabState, so that the work returns after a restart.
    bool savesWork = false;
    bool countWarns = false; ///< What `count` counts is trouble, such as faults.
    /// Other words by which the palette finds the page, separated by spaces. They are English, as Kafka's terms are.
    QString keywords = {};
    TopicLink topicLink = {}; ///< The palette also offers each page that is about a topic, by its name.

    /// What the page is called in menus and in the palette.
    [[nodiscard]] QString name() const { return title.isEmpty() ? subTab.title : title; }
    [[nodiscard]] Location placeFor(const QString& cluster, const QString& topic) const;
};

inline const QString kAboutTopic = QStringLiteral("topic");
inline const QString kTopicFamily = QStringLiteral("topic");
inline const QString kTopicList = QStringLiteral("topics");   ///< The sidebar's entry for all pages about a topic.
inline const QString kTopicHome = QStringLiteral("messages"); ///< The page on which a topic opens.
/// The page that compares all clusters. Its Location has no cluster, and its tab stays open when it leads to one.
inline const QString kAllClusters = QStringLiteral("clusters");

/// All pages, in the order of the sidebar.
class PageRegistry {
public:
    void add(PageSpec spec) { m_entries.append(std::move(spec)); }
    void addAll(const QList<PageSpec>& specs) { m_entries += specs; }
    [[nodiscard]] const QList<PageSpec>& entries() const { return m_entries; }
    [[nodiscard]] const PageSpec* find(const QString& kind) const;
    [[nodiscard]] QString familyOf(const QString& kind) const;
    /// The topic that `place` is about, or nothing.
    [[nodiscard]] QString topicOf(const Location& place) const;
    /// The pages of this kind's family, in their order.
    [[nodiscard]] QList<const PageSpec*> subTabsOf(const QString& kind) const;
    /// The sub-tabs that are shown at `place`. For one topic or client, they are only the pages about such a thing.
    [[nodiscard]] QList<const PageSpec*> subTabsAt(const Location& place) const;
    /// The pages whose TopicLink is a button.
    [[nodiscard]] QList<const PageSpec*> topicButtons() const;
    /// The page that a sidebar entry opens: its own, or else a listed one of its family. Null if it is not listed.
    [[nodiscard]] const PageSpec* listedPageOf(const PageSpec& entry, const QString& cluster) const;
    /// The entry that the sidebar highlights for this kind, or null.
    [[nodiscard]] const PageSpec* sidebarEntryOf(const QString& kind) const;
    /// The pages that have a title, section by section.
    [[nodiscard]] QList<const PageSpec*> sidebarEntries() const;
    /// Follows the redirect of the place's page. It returns nothing if there is no such page.
    [[nodiscard]] std::optional<Location> resolve(Location place) const;

private:
    QList<PageSpec> m_entries;
};

} // namespace ui::shell
