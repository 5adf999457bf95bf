#pragma once
// The sub-tabs of Traffic that are plain lists: Connections, Segments and Metadata log.

#include "models/base/plain_table.h"
#include "ui/lab/lab_page.h"

#include <QDeadlineTimer>

class QSpinBox;

namespace ui::widgets {
class Card;
class ChoiceBox;
class PlainTableView;
class TableView;
class SearchField;
} // namespace ui::widgets

namespace ui::lab {

class ConnectionsPage : public LabPage {
    Q_OBJECT
public:
    ConnectionsPage(shell::PageContext& context, LabTools tools, QWidget* parent);
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void showContent() override;

    widgets::PlainTableView* m_table;
    QHash<QString, models::lab::Client> m_clientOfRow;
    shell::Action *m_add, *m_allClients;
};

/// The place's name is the topic. The view's keys are "partition" and "broker".
class SegmentsPage : public LabPage {
    Q_OBJECT
public:
    SegmentsPage(shell::PageContext& context, LabTools tools, QWidget* parent);
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] shell::PageHeader header() const override { return {tr("Traffic")}; }
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void showContent() override;
    void pollMore() override;
    [[nodiscard]] QJsonObject partitionArguments() const;
    void restart();
    void showSegments(const models::Result<QJsonObject>& answer);
    /// Reads on from `from`. Unless `appends`, these batches replace the listed ones.
    void readBatches(qint64 from, bool appends);

    widgets::ChoiceBox *m_topic, *m_broker;
    QSpinBox* m_partition;
    widgets::Card *m_segmentsCard, *m_batchesCard;
    widgets::PlainTableView *m_segments, *m_batches;
    shell::Action* m_more;
    models::PlainTable m_batchRows;
    QString m_wantedTopic;
    qint64 m_nextOffset = -1;
    int m_generation = 0, m_batchGeneration = 0; ///< Answers to earlier choices are dropped.
    bool m_asking = false;
    QDeadlineTimer m_due;
};

/// The view's key is "broker".
class MetadataLogPage : public LabPage {
    Q_OBJECT
public:
    MetadataLogPage(shell::PageContext& context, LabTools tools, QWidget* parent);
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override { return {tr("Traffic")}; }
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void showContent() override;
    void pollMore() override;
    void restart();

    widgets::Card* m_card;
    widgets::ChoiceBox* m_broker;
    widgets::SearchField* m_search;
    widgets::TableView* m_table;
    models::PlainTableModel* m_model;
    models::PlainTable m_rows;
    std::optional<qint64> m_nextOffset;
    int m_generation = 0;
    bool m_asking = false;
    QDeadlineTimer m_due;
    std::optional<models::Error> m_error;
    QString m_partial; ///< Why records may be missing.
};

} // namespace ui::lab
