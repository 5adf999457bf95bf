#pragma once
// The manual in the window: its contents, a search, and the text of one page. It needs no cluster.

#include "models/manual/manual.h"
#include "ui/shell/page.h"

namespace ui::widgets {
class Card;
class SearchField;
class StateStack;
} // namespace ui::widgets

namespace ui::manual {

class ContentsList;
class PageView;

class ManualPage : public shell::Page {
    Q_OBJECT
public:
    ManualPage(shell::PageContext& context, QWidget* parent);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] shell::Location link() const override;
    [[nodiscard]] shell::Pill banner() const override;
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] QString tabTitle() const override;

private:
    void makeActions();
    QLayout* makeToolRow(QWidget* parent);
    void takeManual(models::Result<models::manual::Manual> manual);
    void showPlace();
    void fillList();
    void markInList();
    /// Goes to a row of the list, and takes the words of the search along.
    void choose(const models::manual::Target& target);
    void follow(const QUrl& url);
    void copyExample(const QString& example);

    std::optional<models::manual::Manual> m_manual; ///< It is empty until it has been read.
    shell::Location m_place;
    shell::Action* m_toggleList = nullptr;
    widgets::SearchField* m_search = nullptr;
    widgets::Card* m_listCard = nullptr;
    ContentsList* m_list = nullptr;
    PageView* m_view = nullptr;
    widgets::StateStack* m_stack = nullptr;
};

} // namespace ui::manual
