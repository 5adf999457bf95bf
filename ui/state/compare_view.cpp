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

/// A label grows with its text, and must leave room for the table.
QString shortened(const QString& text) {
    constexpr qsizetype kShownMax = 500;
    return text.size() > kShownMax ? text.left(kShownMax) + u'\u2026' : text;
}

models::PlainTable mistakesTable(const QString& mistakes) {
    models::PlainTable table{{{u"mistake"_s, CompareView::tr("Mistake")}}};
    for (const auto& line : mistakes.split(u'\n', Qt::SkipEmptyParts))
        table.rows.append({QString::number(table.rows.size()), {{line, static_cast<double>(table.rows.size())}}});
    return table;
}

/// The keys are the positions of the differences.
models::PlainTable differenceTable(const models::state::Drift& drift) {
    models::PlainTable table{{{u"action"_s, CompareView::tr("Action")},
                              {u"difference"_s, CompareView::tr("Difference")},
                              {u"line"_s, CompareView::tr("Line"), true}}};
    const auto rows = models::state::driftAnswer(drift).sections.first().table.rows;
    for (qsizetype i = 0; i < rows.size(); ++i) {
        const auto& difference = drift.differences[i];
        models::PlainCell action = rows[i].cells.first();
        if (difference.action == Action::Unlisted)
            action.text = CompareView::tr("Keep");
        table.rows.append({QString::number(i),
                           {action,
                            {Wording::sentenceOf(difference)},
                            difference.line > 0 ? models::idCell(difference.line) : models::PlainCell()}});
    }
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
    const auto declared = models::state::fromFileContent(TRY(readStateFile(path)), QFileInfo(path).absolutePath());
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
    , m_prune(new QCheckBox(tr("Delete what the file does not list"), this)) {
    m_file->shrinkable()->setElide(Qt::ElideMiddle);
    m_prune->setToolTip(tr("This affects only the kinds and names that both the file and your selection cover."));
    auto* row = new QHBoxLayout;
    row->addWidget(m_file, 1);
    row->addWidget(m_prune);

    auto* tables = new QWidget(this);
    auto* both = new QVBoxLayout(tables);
    both->setContentsMargins({});
    m_drift = new widgets::PlainTableView(tr("Drift"), differenceTable({}), {{u"action"_s, 100}, {u"line"_s, 56}},
                                          u"difference"_s, tables);
    m_mistakes = new widgets::PlainTableView(tr("Mistakes in the file"), mistakesTable({}), {}, u"mistake"_s, tables);
    both->addWidget(m_drift);
    both->addWidget(m_mistakes);
    m_stack = new widgets::StateStack(tables, this);
    m_stack->state()->asSecond();
    auto* card = new widgets::Card(this);
    card->fill(m_stack);
    m_inspector = new widgets::Card(this);
    m_inspector->setAccessibleName(tr("Selected difference"));
    m_difference = new widgets::PlainLabel({}, m_inspector);
    m_values = new widgets::PlainLabel({}, m_inspector, theme::Face::Mono, theme::Ink::Secondary);
    for (auto* label : {m_difference, m_values}) {
        label->setWordWrap(true);
        m_inspector->body()->addWidget(label);
    }
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(theme::kCardGap);
    column->addLayout(row);
    column->addWidget(card, 1);
    column->addWidget(m_inspector);

    connect(m_drift, &widgets::TableView::currentKeyChanged, this, &CompareView::showSelectedDifference);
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

QString CompareView::fileName() const {
    return QFileInfo(m_path).fileName();
}

void CompareView::invalidate() {
    m_query->release();
    m_change = {};
    m_differences.clear();
    m_inspector->hide();
    m_findings = Wording::beforeComparison(m_changes->clusterName(), fileName());
    m_file->setVisible(!m_path.isEmpty());
    m_prune->setVisible(!m_path.isEmpty());
    if (m_path.isEmpty()) {
        m_refusal = tr("Choose a state file first.");
        m_stack->state()->showEmpty(tr("No file is chosen"), tr("Choose a state file, or drop one here."), m_open,
                                    u"import"_s);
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
    m_scope = scope;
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
    m_drift->setVisible(comparison != nullptr);
    m_mistakes->setVisible(comparison == nullptr);
    if (comparison != nullptr) {
        showDrift(answer, comparison->drift);
        if (m_refusal.isEmpty())
            m_change = comparison->change;
        return;
    }
    m_mistakes->setRows(answer.sections.first().table);
    m_refusal = tr("Correct the mistakes in the file, and then reload it.");
    m_findings = {{tr("%1 has mistakes").arg(fileName()), {m_refusal}, models::CellState::Warning}};
    m_stack->showContent();
}

void CompareView::showDrift(const Answer& answer, const models::state::Drift& drift) {
    m_findings = Wording::ofDrift(m_changes->clusterName(), fileName(), drift, m_scope);
    QStringList notes = drift.notes;
    for (const auto& gap : drift.gaps)
        notes.append(gap.text);
    auto& sentences = m_findings.summary.sentences;
    m_refusal.clear();
    if (const int obstacles = drift.count(Action::Impossible) + drift.count(Action::Unknown); obstacles > 0) {
        m_refusal = tr("The file cannot be applied until %n difference(s) are resolved.", nullptr, obstacles);
        sentences.append(m_refusal);
    } else if (drift.changes.isEmpty()) {
        m_refusal = tr("There is nothing to apply.");
    }
    if (drift.count(Action::Unlisted) > 0 && !m_prune->isChecked())
        sentences.append(tr("Whatever the file does not list is kept."));
    if (!notes.isEmpty())
        sentences.append(shortened(notes.join(u' ')));

    m_differences = drift.differences;
    m_drift->setRows(differenceTable(drift));
    if (drift.differences.isEmpty())
        return m_stack->state()->showEmpty(
            drift.gaps.isEmpty() ? tr("No differences") : tr("No differences were found"),
            answer.sections.first().emptyText, nullptr, drift.gaps.isEmpty() ? u"check"_s : u"warning"_s);
    m_stack->showContent();
    // The reason for an obstacle is in the inspector, so the first obstacle is selected.
    const auto obstacle = std::ranges::find_if(drift.differences, [](const auto& each) {
        return each.action == Action::Impossible || each.action == Action::Unknown;
    });
    m_drift->selectKey(
        QString::number(obstacle == drift.differences.cend() ? 0 : obstacle - drift.differences.cbegin()));
    showSelectedDifference();
}

void CompareView::showSelectedDifference() {
    const QString key = m_drift->currentKey();
    const bool isSelected = !key.isEmpty() && key.toInt() < m_differences.size();
    m_inspector->setVisible(isSelected);
    if (!isSelected)
        return;
    const auto& difference = m_differences.at(key.toInt());
    m_difference->setText((shortened(Wording::sentenceOf(difference)) + u'\n' + shortened(difference.note)).trimmed());
    QStringList values;
    if (!difference.actual.isEmpty())
        values.append(tr("Cluster: %1").arg(shortened(difference.actual)));
    if (!difference.declared.isEmpty())
        values.append(tr("File: %1").arg(shortened(difference.declared)));
    m_values->setText(values.join(u'\n'));
    m_values->setVisible(!values.isEmpty());
}

} // namespace ui::state
