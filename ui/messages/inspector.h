#pragma once
// The selected message beside the list, with its value first: as fields, as JSON or as bytes. Selecting a field
// highlights its bytes.

#include "models/messages/topic_decoding.h"
#include "ui/messages/masked_fields.h"
#include "ui/messages/value_pane.h"
#include "ui/widgets/card.h"

#include <QPointer>

class QStackedWidget;
class QTreeWidget;
class QTreeWidgetItem;

namespace ui::widgets {
class Button;
class SegmentedChoice;
class StateStack;
} // namespace ui::widgets

namespace ui::messages {

class DecoderChoice;
class FieldTools;
class FieldTree;
class FindBar;
class HexView;

class Inspector : public widgets::Card {
    Q_OBJECT
public:
    /// The top-level items of the tree of fields.
    enum Section { ValueSection, KeySection, HeadersSection, RecordSection, SectionCount };

    explicit Inspector(QWidget* parent = nullptr);
    /// How the next message is read, and which of its fields are masked.
    void setSource(models::messages::TopicDecoding* decoding, const MaskedFields& masked = {});
    /// Adds a button to the footer. Without room, the quiet ones go from the right.
    void addTool(QAction* action, const QString& text, theme::ButtonKind kind);
    /// Asks for text and goes to its next occurrence in the value.
    void find();
    /// Null shows the empty state.
    void show(const models::client::Record* record);
    [[nodiscard]] FieldTree* fields() const { return m_items; }
    [[nodiscard]] QStringList currentField() const; ///< See FieldTree::pathOf.

signals:
    void decoded(const models::serdes::Reading& key, const models::serdes::Reading& value);

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Readings {
        std::shared_ptr<const models::serdes::Reading> key, value;
    };
    void makeHead();
    void makeViews();
    void fill();
    void fillTree(const Readings& readings);
    void fillRecordSection(QTreeWidgetItem* section) const;
    void showProblems(const QStringList& problems);
    void showBytes(bool ofKey);
    void fitNames();
    void findNext(const QString& words, bool backwards);
    void repopulate(); ///< Shows the same message again, with another decoder or theme.
    void onItem(QTreeWidgetItem* item);

    std::optional<models::client::Record> m_record;
    QPointer<models::messages::TopicDecoding> m_decoding;
    MaskedFields m_masked;
    QWidget* m_content;
    QVBoxLayout* m_column;
    widgets::StateStack* m_stack;
    widgets::PlainLabel* m_key = nullptr;
    widgets::PlainLabel* m_where = nullptr;
    widgets::SegmentedChoice* m_choice = nullptr;
    DecoderChoice* m_decoder = nullptr;
    widgets::PlainLabel* m_problem = nullptr;
    QWidget* m_changeBar = nullptr; ///< Shown for a change event of Debezium.
    widgets::PlainLabel* m_changeTitle = nullptr;
    std::shared_ptr<const models::serdes::Reading> m_change;
    FindBar* m_find = nullptr;
    QStackedWidget* m_views = nullptr;
    QTreeWidget* m_tree = nullptr;
    FieldTree* m_items = nullptr;
    FieldTools* m_tools = nullptr;
    ValuePane* m_text = nullptr;
    widgets::PlainLabel* m_bytesNote = nullptr;
    HexView* m_hex = nullptr;
    QHBoxLayout* m_footer = nullptr;
    QList<widgets::Button*> m_quietTools;
    widgets::Button* m_more = nullptr; ///< Its menu has the quiet tools that do not fit.
    /// The sections that the user keeps open. They stay so from message to message.
    std::array<bool, SectionCount> m_open{true, true, true, false};
    QVariant m_place;         ///< The first byte of the field to select when the same message is read again.
    bool m_keyShown = false;  ///< The bytes are those of the key.
    qsizetype m_foundAt = -1; ///< A byte of the value.
    bool m_fitPending = false;
    Latest m_latest, m_finding;
};

} // namespace ui::messages
