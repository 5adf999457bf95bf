#pragma once
// The selected message beside the list, with its value first: as fields, as JSON or as bytes. Selecting a field
// highlights its bytes.

#include "models/messages/message_export.h"
#include "models/messages/topic_decoding.h"
#include "ui/messages/masked_fields.h"
#include "ui/messages/value_pane.h"
#include "ui/widgets/card.h"

#include <QPointer>

class QStackedWidget;
class QTreeWidget;
class QTreeWidgetItem;

namespace ui::shell {
class PageContext;
}
namespace ui::widgets {
class Button;
class SegmentedChoice;
class StateStack;
class StateView;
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

    // inspector_requests.cpp. Each `context` must outlive the inspector.
    using MakeText = std::function<QString(const models::client::Record&, const models::messages::ExportedTopic&)>;
    /// Gives `use` what `make` returns for the shown message, unless another is shown by then. `make` runs on a worker.
    void withRecord(const MakeText& make, const std::function<void(const QString&)>& use);
    void dropRequests() { m_onRecord.drop(); }
    /// Answers the requests to copy a field and to count by it.
    void serveFields(shell::PageContext& context, const QString& cluster);
    /// Gives `use` the condition that finds the field's value, or tells the user why there is none.
    void withConditionFor(const QStringList& place, shell::PageContext& context,
                          const std::function<void(const QString&)>& use);
    /// Opens a trace of the field's value.
    void trace(const QStringList& place, shell::PageContext& context, const QString& cluster);

signals:
    void decoded(const models::serdes::Reading& key, const models::serdes::Reading& value);

protected:
    [[nodiscard]] const models::client::Record* record() const { return m_record ? &*m_record : nullptr; }
    /// Removes the message, and returns the view to say why there is none.
    widgets::StateView* showState();
    void setNamesTopic(bool on) { m_namesTopic = on; }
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
    bool m_namesTopic = false;
    Latest m_latest, m_finding, m_onRecord;
};

} // namespace ui::messages
