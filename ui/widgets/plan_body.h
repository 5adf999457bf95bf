#pragma once
// The one shape of a plan: its consequence in a sentence, before and after, who is affected, and whether it can be
// undone. Commands and checks fold under Details, but harms, losses and warnings never do. It knows nothing about
// Kafka; ui/changes/plan_view.h makes the text of a plan.

#include <QStringList>
#include <QWidget>
#include <functional>

class QVBoxLayout;

namespace ui::widgets {

struct PlanLine {
    QString what;
    QString before;    ///< Empty if it is new.
    QString after;     ///< Empty if it is removed.
    QString note = {}; ///< What it amounts to.
};

/// Someone who will notice the change.
struct PlanParty {
    QString icon;
    QString name;
    QString effect;
    bool isHarmed = false;
};

/// Something that the change would do although nobody asked for it.
struct PlanHarm {
    QString text;
    QString consent; ///< The check box that allows it: "Allow duplicates".
};

/// Every part may be empty.
struct PlanText {
    QString headline = {};
    QList<PlanLine> lines = {};
    QList<PlanHarm> harms = {}; ///< PlanDialog applies nothing until the user has allowed each.
    QStringList losses = {};
    QStringList warnings = {};
    QStringList consequences = {};
    QList<PlanParty> affected = {};
    QString undo = {}; ///< How it is undone, or why it cannot be.
    bool destructive = false;
    QString affectedTitle = {}; ///< In place of "Who is affected".
    bool isNarrow = false;      ///< For a card beside a form: names get less room, and values wrap.

    QString copyTitle = {}; ///< "Keep a copy for 7 days": a check box, which is shown if `setKeepsCopy` is set.
    QString copyNote = {};
    bool keepsCopy = false;
    std::function<void(bool)> setKeepsCopy = {};

    // These are under Details.
    QStringList details = {};
    QStringList assumptions = {}; ///< What is checked again before the change is applied.
    QString samsaCommand = {};
    QString command = {};

    // Only PlanDialog shows these.
    QString title = {};   ///< "Delete topic orders"
    QString cluster = {}; ///< "orders-dev"
    QString clusterKey = {};
    bool isProduction = false;
    QString changed = {};              ///< Why this plan replaces the one that the user approved.
    QString typeToConfirm = {};        ///< Empty if a click is enough.
    QString doText = {};               ///< "Delete topic"
    std::function<void()> unlock = {}; ///< Offered while the plan is locked.
    std::function<void()> back = {};   ///< Returns to the form that led to the plan.
};

class PlanBody : public QWidget {
    Q_OBJECT
public:
    explicit PlanBody(QWidget* parent = nullptr);
    /// Replaces what is shown. Details stay open if they were.
    void setPlan(const PlanText& plan);

private:
    void addDetails(const PlanText& plan, QVBoxLayout* column);

    QWidget* m_content = nullptr;
    bool m_showsDetails = false;
};

} // namespace ui::widgets
