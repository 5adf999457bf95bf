#pragma once
// Find anything (Ctrl+K) goes anywhere and does anything. Actions come from the registry, places and things
// from sources that app/ adds.

#include "ui/shell/action_registry.h"
#include "ui/shell/location.h"

#include <QWidget>

class QLineEdit;
class QListView;

namespace ui::shell {

struct PaletteItem {
    QString kind;  ///< "Topic", "Group", "Cluster", "Go", "Do"
    QString text;  ///< "payments.eu.settled"
    QString note;  ///< "payments · production", "Ctrl P", or why it cannot be done now
    Location location = {};
    QPointer<Action> action = {};
    bool enabled = true;
    std::function<void()> run = {}; ///< instead of a location or an action
    bool isElsewhere = false;       ///< It belongs to another cluster than the current one, and ranks lower.
    QString keywords = {};          ///< Other words that find it, separated by spaces.
    bool isLastResort = false;      ///< It is offered for any words, after all that match them.
};

/// What a source gives: at most `max` items that may match; the palette sorts and cuts.
using PaletteSource = std::function<QList<PaletteItem>(const QString& words, int max)>;

/// How well `text` answers `words`: 0 = not at all. Every word has to be in it; the start of the text or of a part counts more, and a
/// short text more than a long one. `marks` gets the matched ranges as (from, length).
int paletteScore(const QString& text, const QString& words, QList<std::pair<int, int>>* marks = nullptr);

/// Whether `word` is one of the `keywords`, or the first three or more letters of one.
bool beginsKeyword(const QString& word, const QString& keywords);

class Palette : public QWidget {
    Q_OBJECT
public:
    Palette(ActionRegistry& actions, QWidget* window);
    void addSource(PaletteSource source) { m_sources.append(std::move(source)); }
    /// Like a source, but its items are commands: they are also found after ">".
    void addCommands(PaletteSource source) { m_commands.append(std::move(source)); }
    /// Gives keywords to the action with this ID, which need not exist yet.
    void setKeywords(const QString& id, const QString& keywords) { m_keywords.insert(id, keywords); }
    /// `context` is the kind of the shown page: its actions come first.
    void open(const QString& context, const QString& words = {});
    void dismiss();
    /// What the palette shows for these words, or for a link that was pasted; for tests: every action can be reached.
    [[nodiscard]] QList<PaletteItem> itemsFor(const QString& words, const QString& context) const;

signals:
    void chosen(const ui::shell::Location& place);

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    bool focusNextPrevChild(bool) override { return true; }

private:
    void place();
    void fill();
    void take(int row);
    class Panel;
    class Items;
    class Delegate;
    ActionRegistry& m_actions;
    QList<PaletteSource> m_sources;
    QList<PaletteSource> m_commands;
    QHash<QString, QString> m_keywords;
    QString m_context;
    Panel* m_panel;
    QLineEdit* m_words;
    QListView* m_list;
    Items* m_items;
    QPointer<QWidget> m_focusBefore;
};

} // namespace ui::shell
