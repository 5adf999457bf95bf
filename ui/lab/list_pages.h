#pragma once
// The sub-tabs of Lab that are plain lists: Connections and Segments.

#include "models/base/plain_table.h"
#include "ui/lab/lab_page.h"

#include <QDeadlineTimer>

class QSpinBox;

namespace ui::widgets {
class Card;
class ChoiceBox;
class PlainTableView;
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
    [[nodiscard]] shell::PageHeader header() const override { return {tr("Segments")}; }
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

} // namespace ui::lab
