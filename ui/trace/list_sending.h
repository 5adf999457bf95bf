#pragma once
// Sends traced messages again: one plan after another, for each dead-letter topic and then for the other messages.

#include "models/trace/list_resend.h"
#include "ui/sending/replay_tools.h"

namespace ui::changes {
class ChangeFlow;
}
namespace ui::shell {
class PageContext;
}

namespace ui::trace {

class ListSending : public QObject {
    Q_OBJECT
public:
    ListSending(shell::PageContext& context, const sending::Endpoint& cluster,
                std::shared_ptr<models::store::Database> database, models::replay::SelectionStore* selections,
                QWidget* page);

    enum class Way {
        Unchanged,
        Repaired, ///< Each part opens in the page that can edit its messages.
    };
    /// If the rows have several sources, a menu at `menuAt` asks for one first.
    void send(const models::trace::ListTrace& list, const models::trace::Story& story, const QList<qsizetype>& rows,
              Way way, const QPoint& menuAt);

signals:
    /// Messages have been sent, or handed to a page that may send them.
    void sent();

private:
    /// `ids` are those of the part that has no dead letters.
    void sendParts(const QList<models::trace::ResendPart>& parts, const QStringList& ids, Way way);
    void review(const QList<models::trace::ResendPart>& parts, const QStringList& ids, qsizetype step);
    [[nodiscard]] models::replay::Order orderFor(const models::trace::ResendPart& part) const;

    shell::PageContext& m_context;
    const sending::Endpoint m_cluster;
    const std::shared_ptr<models::store::Database> m_database;
    models::replay::SelectionStore* m_selections;
    QWidget* m_page;
    changes::ChangeFlow* m_flow;
};

} // namespace ui::trace
