#pragma once
// The line over each page: its title, its sub-tabs, its state in words, More, and at most two commands.
// More holds the quiet actions, a deletion that would come first, and whatever has no room.

#include "ui/shell/page.h"

#include <QWidget>

class QHBoxLayout;

namespace ui::widgets {
class PlainLabel;
class PillLabel;
class Button;
} // namespace ui::widgets

namespace ui::shell {

struct HeaderSubTab {
    QString kind;
    QString title;
    QString count;
    bool current = false;
    QString countDoubt = {};
    bool operator==(const HeaderSubTab&) const = default;
};

class HeaderBar : public QWidget {
    Q_OBJECT
public:
    explicit HeaderBar(QWidget* parent = nullptr);
    void show(const PageHeader& header, const QList<HeaderSubTab>& subTabs = {});
    /// The commands that are buttons now, and those that are in More. A null one stands for a line in the menu.
    [[nodiscard]] QList<Action*> buttonCommands() const;
    [[nodiscard]] QList<Action*> moreCommands() const;
    [[nodiscard]] bool hasSubTabFocus() const;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void locationChosen(const ui::shell::Location& place); ///< by the crumb, or by a pill that is a link
    void subTabChosen(const QString& kind);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    [[nodiscard]] bool shows(const PageHeader& header) const;
    class SubTabButton;
    void showSubTabs(const QList<HeaderSubTab>& subTabs);
    void showTools(QWidget* tools);
    void showMore();
    void showButtons(const QList<Action*>& commands);
    void fit();
    void fitButtons(int room, int spareOfTitle);
    [[nodiscard]] int widthOfButtons() const;
    widgets::Button* m_crumb;
    QAction* m_crumbAction;
    widgets::PlainLabel* m_slash;
    widgets::PlainLabel* m_title;
    QHBoxLayout* m_subTabLayout;
    QList<HeaderSubTab> m_subTabs;
    QList<SubTabButton*> m_subTabButtons;
    QWidget* m_pillArea;
    QList<widgets::PillLabel*> m_pills;
    QList<Location> m_pillLocations;
    qsizetype m_pillCount = 0;
    bool m_hasUrgentPill = false;
    QHBoxLayout* m_toolLayout;
    QHBoxLayout* m_actionLayout;
    QPointer<QWidget> m_tools;
    int m_fittedToolsWidth = 0;     ///< What the tools asked for when the header was last fitted.
    QPointer<QWidget> m_toolsOwner; ///< It gets the tools back, so that they are destroyed with their page.
    QList<QPointer<Action>> m_shown;
    QPointer<Action> m_primary;
    QList<widgets::Button*> m_buttons;
    QList<QPointer<Action>> m_quiet;
    widgets::Button* m_moreButton;
    Location m_crumbLocation;
    PageHeader m_last; ///< its texts and places
    QStringList m_buttonTexts;
    double m_textScale = 0;
    int m_toolsWidth = 0;
};

} // namespace ui::shell
