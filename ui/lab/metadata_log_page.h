#pragma once
// What happened to a local cluster, in sentences, with the records of the selected event in the inspector.

#include "models/lab/metadata_story.h"
#include "ui/lab/lab_page.h"

#include <QDeadlineTimer>

namespace ui::changes {
class SummaryCard;
}
namespace ui::widgets {
class Card;
class ChoiceBox;
class CodeEditor;
class PlainLabel;
class SearchField;
class TableView;
} // namespace ui::widgets

namespace ui::lab {

/// The view's key is "broker".
class MetadataLogPage : public LabPage {
    Q_OBJECT
public:
    MetadataLogPage(shell::PageContext& context, LabTools tools, QWidget* parent);
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override { return {tr("Metadata log")}; }
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    class EventModel;
    void makeList(QWidget* parent);
    void makeInspector(QWidget* parent);
    void showContent() override;
    void pollMore() override;
    void restart();
    void takeRecords(const models::Result<QJsonObject>& answer);
    void showEvents();
    void followNewestEvent();
    void showSelectedEvent();
    [[nodiscard]] models::Summary summary() const;

    changes::SummaryCard* m_summary;
    widgets::ChoiceBox* m_broker = nullptr;
    widgets::SearchField* m_search = nullptr;
    widgets::TableView* m_table = nullptr;
    EventModel* m_model = nullptr;
    widgets::Card* m_inspector = nullptr;
    widgets::PlainLabel* m_sentence = nullptr;
    widgets::PlainLabel* m_partitions = nullptr;
    widgets::CodeEditor* m_records = nullptr;
    std::optional<models::lab::MetadataEvent> m_inspected;
    models::lab::MetadataStory m_story;
    QString m_newestKey;
    qint64 m_nextOffset = 0;
    bool m_hasReachedEnd = false; ///< The log has been read to its end at least once.
    int m_generation = 0;         ///< Answers about another broker's copy are dropped.
    bool m_asking = false;
    QDeadlineTimer m_due;
    std::optional<models::Error> m_error;
    QString m_partial; ///< Why records may be missing.
};

} // namespace ui::lab
