#include "ui/state/compare_view.h"

#include "models/state/state_file.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/card.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QCheckBox>
#include <QFileInfo>

namespace ui::state {
namespace {

using namespace Qt::StringLiterals;
using models::operations::Answer;
using Action = models::state::Difference::Action;

constexpr qint64 kStateFileMax = 256 << 20;

/// The `detail` of a comparison's answer. An answer without one lists the file's mistakes.
struct Comparison {
    models::state::Drift drift;
    models::state::ApplyState change;
};

models::PlainTable mistakesTable(const QString& mistakes) {
    models::PlainTable table{{{u"mistake"_s, CompareView::tr("Mistake")}}};
    for (const auto& line : mistakes.split(u'\n', Qt::SkipEmptyParts))
        table.rows.append({QString::number(table.rows.size()), {{line, static_cast<double>(table.rows.size())}}});
    return table;
}

models::Result<QByteArray> readStateFile(const QString& path) {
    const QFileInfo info(path);
    QFile file(path);
    QString problem;
    if (info.exists() && (!info.isFile() || info.size() > kStateFileMax)) // Opening a pipe would block.
        problem = CompareView::tr("it is not a regular file, or it is too large");
    else if (!file.open(QIODevice::ReadOnly))
        problem = file.errorString();
    if (!problem.isEmpty())
        return models::fail(models::ErrorCode::Storage, {},
                            CompareView::tr("%1 cannot be read: %2").arg(path, problem));
    return file.readAll();
}

models::Result<Answer> compareWithFile(const QString& path, const models::state::ApplyOptions& options,
                                       models::operations::Context& context) {
    const auto declared = models::state::fromFileContent(TRY(readStateFile(path)));
    if (!declared)
        return Answer{{{u"mistakes"_s, {}, mistakesTable(declared.error().why)}}};
    const auto drift = TRY(models::state::findDrift(context, *declared, options));
    Answer answer = driftAnswer(drift);
    answer.detail = Comparison{drift, {*declared, options, path}};
    return answer;
}

} // namespace

CompareView::CompareView(models::changes::ChangeService* changes, QAction* open, QAction* reload, QWidget* parent)
    : QWidget(parent)
    , m_changes(changes)
    , m_open(open)
    , m_reload(reload)
    , m_query(new models::changes::Poller(changes, {}, {}, this, {}))
    , m_file(new widgets::PlainLabel({}, this, theme::Face::Mono))
    , m_prune(new QCheckBox(tr("Delete what the file does not list"), this))
    , m_notes(new widgets::PlainLabel({}, this)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    auto* row = new QHBoxLayout;
    m_file->shrinkable()->setElide(Qt::ElideMiddle);
    row->addWidget(m_file, 1);
    m_prune->setToolTip(tr("It affects only the kinds and prefixes that the file and the scope cover."));
    row->addWidget(m_prune);
    column->addLayout(row);
    m_notes->setWordWrap(true);
    column->addWidget(m_notes);

    auto* tables = new QWidget(this);
    auto* both = new QVBoxLayout(tables);
    both->setContentsMargins({});
    m_drift = new widgets::PlainTableView(tr("Drift"), models::state::driftAnswer({}).sections.first().table,
                                          {{u"action"_s, 110}, {u"kind"_s, 90}, {u"line"_s, 56}}, u"note"_s, tables);
    m_mistakes = new widgets::PlainTableView(tr("Mistakes in the file"), mistakesTable({}), {}, u"mistake"_s, tables);
    both->addWidget(m_drift);
    both->addWidget(m_mistakes);
    m_stack = new widgets::StateStack(tables, this);
    m_stack->state()->asSecond();
    auto* card = new widgets::Card(this);
    card->fill(m_stack);
    column->addWidget(card, 1);

    connect(m_prune, &QCheckBox::clicked, this, &CompareView::choicesChanged);
    connect(m_query, &models::changes::Poller::answered, this, &CompareView::showAnswer);
    connect(m_query, &models::changes::Poller::finished, this, [this] {
        if (const auto& error = m_query->error())
            showFailure(*error);
        emit compared();
    });
    invalidate();
}

void CompareView::setPath(const QString& path) {
    if (path != m_path)
        m_prune->setChecked(false);
    m_path = path;
    m_file->setText(path);
    invalidate();
}

void CompareView::setNotes(const QString& text, bool isWarning) {
    constexpr qsizetype kShownMax = 500;
    m_notes->setText(text.size() > kShownMax ? text.left(kShownMax) + u'\u2026' : text);
    m_notes->setAccessibleDescription(text);
    m_notes->setInk(isWarning ? theme::Ink::Warn : theme::Ink::Secondary);
    m_notes->setVisible(!text.isEmpty());
}

void CompareView::invalidate() {
    m_query->release();
    m_change = {};
    setNotes({}, false);
    m_file->setVisible(!m_path.isEmpty());
    m_prune->setVisible(!m_path.isEmpty());
    if (m_path.isEmpty()) {
        m_refusal = tr("Choose a state file first.");
        m_stack->state()->showEmpty(tr("Compare %1 with a file").arg(m_changes->clusterName()),
                                    tr("Choose a state file or drop one here to see how the cluster differs from it. "
                                       "Nothing changes until you apply it."),
                                    m_open, u"import"_s);
    } else {
        m_refusal = tr("The comparison is not ready yet.");
        m_stack->state()->showLoading(tr("Comparing %1 with the file").arg(m_changes->clusterName()));
    }
    m_stack->showState();
    emit compared();
}

void CompareView::load(const models::state::Scope& scope) {
    invalidate();
    if (m_path.isEmpty())
        return;
    m_query->setQuery([path = m_path, options = models::state::ApplyOptions{scope, m_prune->isChecked()}](
                          const models::operations::Arguments&,
                          models::operations::Context& context) { return compareWithFile(path, options, context); },
                      {});
    m_query->refresh();
}

void CompareView::showFailure(const models::Error& error) {
    const bool isOfFile = error.code == models::ErrorCode::Storage;
    const auto words = shell::errorText(error);
    m_refusal = tr("The file could not be compared.");
    m_stack->state()->showFailed(tr("The file could not be compared"), isOfFile ? error.why : words.reason,
                                 isOfFile ? QString() : words.nextStep, isOfFile ? m_open : m_reload);
}

void CompareView::showAnswer(const Answer& answer) {
    const auto* comparison = std::any_cast<Comparison>(&answer.detail);
    const auto& section = answer.sections.first();
    m_drift->setVisible(comparison != nullptr);
    m_mistakes->setVisible(comparison == nullptr);
    (comparison != nullptr ? m_drift : m_mistakes)->setRows(section.table);
    if (comparison == nullptr) {
        m_refusal = tr("The file has mistakes. Correct them, and then reload it.");
        setNotes(m_refusal, true);
        return m_stack->showContent();
    }
    const auto& drift = comparison->drift;
    const int obstacles = drift.count(Action::Impossible) + drift.count(Action::Unknown);
    m_refusal = obstacles > 0 ? tr("Nothing can be applied, because %n difference(s) cannot be compared or removed.",
                                   nullptr, obstacles)
                : drift.changes.isEmpty() ? tr("There is nothing to apply.")
                                          : QString();
    if (m_refusal.isEmpty())
        m_change = comparison->change;
    setNotes((QStringList(obstacles > 0 ? 1 : 0, m_refusal) + answer.notes).join(u' '),
             obstacles > 0 || !drift.gaps.isEmpty());
    if (!drift.differences.isEmpty())
        return m_stack->showContent();
    m_stack->state()->showEmpty(drift.gaps.isEmpty() ? tr("No drift") : tr("No drift was found"), section.emptyText,
                                nullptr, drift.gaps.isEmpty() ? u"check"_s : u"warning"_s);
}

} // namespace ui::state
