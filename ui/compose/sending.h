#pragma once
// Applies the approved plan of a SendMessages as a task of the window. It continues after its page is closed.

#include "models/compose/draft_source.h"
#include "ui/shell/page.h"

namespace models::changes {
class ChangeService;
}
namespace models::store {
class Database;
}

namespace ui::compose {

struct Sending {
    models::compose::Draft draft;
    std::shared_ptr<models::replay::ReplayContext> run;
    bool isFinished = false;
    shell::Notice outcome = {};

    [[nodiscard]] qint64 arrived() const { return run->control.progress().tally.sent; }
    [[nodiscard]] shell::TaskProgress progress() const;
};

/// A dead letter that has arrived is marked as sent back in `database`. `finished` runs only while `page` lives.
std::shared_ptr<const Sending> startSending(const models::compose::Draft& draft, const models::operations::Plan& plan,
                                            models::changes::ChangeService* service, shell::PageContext& context,
                                            const std::shared_ptr<models::store::Database>& database, QObject* page,
                                            const std::function<void(const Sending&)>& finished);

} // namespace ui::compose
