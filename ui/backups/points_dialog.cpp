#include "ui/backups/points_dialog.h"

#include "models/backup/backup_queries.h"
#include "models/base/flag_hints.h"
#include "models/base/task.h"
#include "models/client/secret_parameters.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"

#include <QCoreApplication>
#include <QFormLayout>
#include <QLineEdit>

namespace ui::backups {

using namespace Qt::StringLiterals;
using models::operations::Answer;

namespace {

struct Findings {
    models::Result<Answer> listed;
    std::optional<models::Result<Answer>> verified;
};

class PointsDialog : public widgets::Dialog {
    Q_DECLARE_TR_FUNCTIONS(PointsDialog)
public:
    PointsDialog(const QString& place, const OpenForm& openForm, QWidget* near)
        : Dialog(tr("Points of a backup"), tr("Verifying reads every file, which can take as long as a backup."), near)
        , m_place(new QLineEdit(place, this))
        , m_passphrase(new QLineEdit(this))
        , m_status(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary))
        , m_points(new widgets::PlainTableView(
              tr("Points"), models::backup::emptyPointTable(),
              {{u"time"_s, 160}, {u"topics"_s, 170}, {u"messages"_s, 110}, {u"bytes"_s, 90}}, u"note"_s, this))
        , m_damage(new widgets::PlainTableView(tr("Damage"), models::backup::emptyDamageTable(),
                                               {{u"file"_s, 200}, {u"problem"_s, 100}, {u"content"_s, 240}},
                                               u"points"_s, this)) {
        m_place->setPlaceholderText(tr("A folder, or s3://BUCKET/PREFIX"));
        m_passphrase->setPlaceholderText(tr("only if it is encrypted"));
        m_passphrase->setEchoMode(QLineEdit::Password);
        auto* form = new QFormLayout;
        for (const auto& [label, field] :
             {std::pair(tr("Place"), m_place), std::pair(tr("Passphrase"), m_passphrase)}) {
            form->addRow(label, field);
            field->setAccessibleName(label);
        }
        m_status->setWordWrap(true);
        m_points->hideColumn(0);
        m_points->sortByColumn(1, Qt::DescendingOrder);
        m_damage->hide();
        body()->addLayout(form);
        body()->addWidget(m_status);
        for (auto* table : {m_points, m_damage}) {
            table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
            body()->addWidget(table, 1);
        }
        addChoice(tr("Close"), theme::ButtonKind::Quiet, [this] { dismiss(); });
        for (const auto& [text, operation] : {std::pair(tr("Remove old points\u2026"), u"backup prune"_s),
                                              std::pair(tr("Open as a cluster\u2026"), u"backup open"_s),
                                              std::pair(tr("Restore\u2026"), u"backup restore"_s)})
            addChoice(text, theme::ButtonKind::Normal, [this, openForm, id = operation] {
                auto arguments = address();
                arguments.add(u"point"_s, m_points->currentKey());
                dismiss();
                openForm(id, arguments);
            });
        m_asking = {addChoice(tr("Verify"), theme::ButtonKind::Normal, [this] { ask(true); }),
                    addChoice(tr("List"), theme::ButtonKind::Primary, [this] { ask(false); })};
        setPanelSize({860, 520});
        open();
        if (!place.isEmpty())
            ask(false);
    }

private:
    [[nodiscard]] models::operations::Arguments address() const {
        models::operations::Arguments arguments;
        arguments.add(u"place"_s, m_place->text().trimmed());
        if (!m_passphrase->text().isEmpty())
            arguments.add(models::client::kPassphraseParameter, m_passphrase->text());
        return arguments;
    }

    void ask(bool verifies) {
        setBusy(true);
        m_damage->hide();
        say(verifies ? tr("Reading every file\u2026") : tr("Reading the points\u2026"), theme::Ink::Secondary);
        const auto work = [arguments = address(), verifies] {
            models::operations::Context none({}, {});
            Findings findings;
            if (verifies) // The list marks what this finds.
                findings.verified = models::backup::verifyBackup(arguments, none);
            findings.listed = models::backup::listPoints(arguments, none);
            return findings;
        };
        models::task::run(
            this, work, [this](const Findings& findings) { take(findings); }, models::task::Lane::Blocking);
    }

    void take(const Findings& findings) {
        setBusy(false);
        const auto& listed = findings.listed;
        m_points->setRows(listed ? listed->sections.first().table : models::backup::emptyPointTable());
        m_points->setEmptyText(listed ? listed->sections.first().emptyText : QString());
        const auto answer = findings.verified.value_or(listed);
        if (!answer)
            return say(answer.error().toString(), theme::Ink::Bad);
        if (!findings.verified)
            return say(models::withoutFlagHints(answer->notes.join(u' ')), theme::Ink::Secondary);
        m_damage->setRows(answer->sections.last().table);
        m_damage->setVisible(!answer->ok);
        say(answer->ok ? answer->sections.last().emptyText : models::withoutFlagHints(answer->notes.join(u' ')),
            answer->ok ? theme::Ink::Good : theme::Ink::Bad);
    }

    void say(const QString& text, theme::Ink ink) {
        m_status->setText(text);
        m_status->setVisible(!text.isEmpty());
        m_status->setInk(ink);
    }
    void setBusy(bool isBusy) {
        for (auto* action : std::as_const(m_asking))
            action->setEnabled(!isBusy);
    }

    QLineEdit *m_place, *m_passphrase;
    widgets::PlainLabel* m_status;
    widgets::PlainTableView *m_points, *m_damage;
    QList<QAction*> m_asking;
};

} // namespace

void openPointsDialog(const QString& place, const OpenForm& openForm, QWidget* near) {
    new PointsDialog(place, openForm, near);
}

} // namespace ui::backups
