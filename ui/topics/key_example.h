#pragma once
// One real key of a topic with its values, of which those that compaction removes are struck out. The messages are
// masked and decoded on a worker.

#include "models/base/plain_table.h"
#include "models/compaction/topic_survey.h"
#include "models/masking/masks.h"
#include "models/messages/message_export.h"

#include <QWidget>

namespace ui::widgets {
class PlainLabel;
class TableView;
} // namespace ui::widgets

namespace ui::topics {

class KeyExample : public QWidget {
    Q_OBJECT
public:
    struct Source {
        std::shared_ptr<const models::compaction::TopicSurvey> survey; ///< Null hides the example.
        models::masking::Masks masks = {};
        bool latestStays = false; ///< Nothing newer exists, and retention does not delete it.
        bool operator==(const Source&) const = default;
    };

    /// `decoders` says how the topic is read.
    KeyExample(std::function<models::messages::Decoders()> decoders, QWidget* parent);
    void setSource(const Source& source);

protected:
    void changeEvent(QEvent* event) override;

private:
    void load();
    void showTable(const models::PlainTable& table);
    void fitTable();

    std::function<models::messages::Decoders()> m_decoders;
    Source m_source;
    widgets::PlainLabel* m_key;
    widgets::PlainLabel* m_note;
    QWidget* m_another;
    widgets::TableView* m_table;
    qsizetype m_index = 0; ///< Of the survey's examples.
    quint64 m_asked = 0;   ///< The answer to an earlier load() is dropped.
};

} // namespace ui::topics
