#pragma once
// The card in which a draft is written: Value, Key, Headers and Options, with the placeholders beside them.

#include "ui/compose/open_draft.h"
#include "ui/widgets/card.h"

class QStackedWidget;

namespace models::compose {
struct Problem;
}

namespace ui::compose {

class Composer;
class HeadersForm;
class LabeledChoice;
class NotedTabs;
class PartEditor;

class DraftCard : public widgets::Card {
    Q_OBJECT
public:
    enum Tab { ValueTab, KeyTab, HeadersTab, OptionsTab, LibraryTab };

    /// `fill` and `format` become the buttons in its head.
    DraftCard(Composer* composer, QAction* fill, QAction* format, QWidget* parent);

    [[nodiscard]] Tab tab() const;
    void showTab(Tab tab);
    void focusEditor();
    [[nodiscard]] PartEditor* editor() const;
    /// Opens the problem's tab and puts the cursor on it.
    void showProblem(const models::compose::Problem& problem);
    /// Shows the templates and the history as a tab. Null takes that tab away.
    void setLibrary(QWidget* library);
    /// `changesShown` is the number of lines for the changes to an original message.
    void setRoom(bool showsPlaceholders, int changesShown);

signals:
    void tabChanged();

private:
    QWidget* makePlaceholders();
    void refresh();
    void refreshFormats();
    void refreshKeySource();
    void refreshChanges();
    void chooseFormat(PartFormat format);
    void insertPlaceholder(const QString& example);

    Composer* m_composer;
    NotedTabs* m_tabs;
    LabeledChoice* m_format;
    QList<PartFormat> m_formats; ///< One for each entry of m_format.
    QList<QWidget*> m_editorButtons;
    QStackedWidget* m_pages;
    PartEditor* m_value;
    LabeledChoice* m_keySource;
    PartEditor* m_key;
    HeadersForm* m_headers;
    QWidget* m_libraryPage;
    QWidget* m_placeholders;
    widgets::PlainLabel* m_changes;
    bool m_showsPlaceholders = true;
    int m_changesShown = 8;
};

} // namespace ui::compose
