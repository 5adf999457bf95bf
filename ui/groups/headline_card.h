#pragma once
// The head of a group's page: one sentence, beside the lag and its age. A forecast gets a tile only when it is useful.

#include "models/diagnosis/diagnosis.h"
#include "models/messages/message_difference.h"
#include "ui/widgets/card.h"

namespace models::activity {
struct Headline;
}
namespace ui::widgets {
class DoubtedLabel;
}

namespace ui::groups {

class GroupHeadlineCard : public widgets::Card {
    Q_OBJECT
public:
    explicit GroupHeadlineCard(QWidget* parent = nullptr);
    void showHeadline(const QString& text, const QString& doubt = {});
    [[nodiscard]] QString headline() const;
    /// `behind` is the age of the oldest unread message, in milliseconds.
    void showFigures(const models::diagnosis::Diagnosis& diagnosis, const models::Figure& behind);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Tile {
        QWidget* box = nullptr;
        widgets::DoubtedLabel* value = nullptr;
    };
    Tile addTile(const QString& title);
    void arrange();

    QBoxLayout* m_halves;
    QHBoxLayout* m_tiles;
    widgets::DoubtedLabel* m_headline;
    Tile m_lag, m_behind, m_catchUp, m_expiry;
};

/// "Stuck since 08:13 on a message in refunds-0 that has another format."
QString stuckHeadline(const models::activity::Headline& headline, const models::client::TopicPartition& partition,
                      const models::messages::Difference& difference, qint64 nowMs);

} // namespace ui::groups
