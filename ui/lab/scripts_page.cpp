#include "ui/lab/scripts_page.h"

#include "models/base/file_text.h"
#include "models/base/task.h"
#include "models/lab/engine_sentences.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QRegularExpression>
#include <QScrollArea>
#include <QTextBlock>

namespace ui::lab {

using namespace Qt::StringLiterals;

namespace {

const QString kDraftKey = u"fault-scripts.draft"_s;
const QString kPathKey = u"fault-scripts.path"_s;
constexpr qint64 kScriptBytesMax = 1 << 20;
constexpr int kStepsShownMax = 50;

QString exampleScript() {
    return ScriptsPage::tr("# One fault per line, after \"at\", \"every\" or \"when\".") +
           u"\nat 5s lose-response Produce --times 1\nevery 20s..40s delay 200ms --for 5s\n"_s;
}

models::Result<QString> readScript(const QString& path) {
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return models::fail(models::ErrorCode::Storage, {}, ScriptsPage::tr("it is not a file that can be read"));
    const QByteArray bytes = file.read(kScriptBytesMax + 1);
    if (bytes.size() > kScriptBytesMax)
        return models::fail(models::ErrorCode::Invalid, {}, ScriptsPage::tr("it is larger than 1 MB"));
    QString text = TRY(models::decodeFile(bytes, {}));
    return text.replace(u"\r\n"_s, u"\n"_s);
}

QString undoKey() {
    return QKeySequence(QKeySequence::Undo).toString(QKeySequence::NativeText);
}

} // namespace

ScriptsPage::ScriptsPage(shell::PageContext& context, LabTools tools, QWidget* parent)
    : LabPage(u"fault-scripts"_s, {Part::Faults, Part::Verbs}, context, std::move(tools), parent)
    , m_card(makePanel(tr("Script"), content()))
    , m_editor(new widgets::CodeEditor(widgets::Syntax::Plain, m_card))
    , m_path(context.tabState(kPathKey).toString())
    , m_savedText(exampleScript()) {
    makeActions();
    m_editor->setAccessibleName(tr("Script"));
    m_editor->setCompleter([this](const QString& text, int position) {
        static const QRegularExpression wordEnd(uR"((?:^|\s)(\S{2,})$)"_s);
        const QString line = text.left(position).section(u'\n', -1);
        const QString word = line.contains(u'#') ? QString() : wordEnd.match(line).captured(1);
        const int length = static_cast<int>(word.size());
        QList<widgets::Completion> found;
        const auto offer = [&](const QString& name, const QString& detail) {
            if (!word.isEmpty() && name.startsWith(word) && name != word)
                found.append({name, detail, {position - length, length, name}});
        };
        for (const auto& verb : known().verbs) {
            if (!line.contains(u' ' + verb.name + u' ') && !line.startsWith(verb.name + u' ')) {
                offer(verb.name, verb.usage.mid(verb.name.size() + 1));
                continue;
            }
            found.clear(); // The line has its verb, so only that verb's options are offered.
            for (const auto& option : verb.options)
                offer(u"--"_s + option, {});
            break;
        }
        return found;
    });
    m_card->head()->addWidget(smallButton(m_open, theme::ButtonKind::Quiet, m_card));
    m_card->head()->addWidget(smallButton(m_save, theme::ButtonKind::Quiet, m_card));
    m_card->body()->addWidget(widgets::hairline(m_card));
    m_card->body()->addWidget(m_editor, 1);
    auto* side = widgets::pageScroll(content());
    auto* cards = widgets::pageLayout(side->widget());
    cards->setContentsMargins({});
    makeSide(cards);
    auto* columns = widgets::cardRow();
    widgets::pageLayout(content())->addLayout(columns);
    for (QWidget* column : {static_cast<QWidget*>(m_card), static_cast<QWidget*>(side)})
        column->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    columns->addWidget(m_card, 3);
    columns->addWidget(side, 2);

    const QVariant draft = context.tabState(kDraftKey);
    m_editor->setText(draft.isNull() ? m_savedText : draft.toString());
    if (draft.isNull() && !m_path.isEmpty())
        openFile(std::exchange(m_path, {}));
    connect(m_editor, &QPlainTextEdit::textChanged, this, [this] {
        keepDraft();
        check();
    });
}

void ScriptsPage::makeActions() {
    const auto choose = [this] {
        const QPointer self(this);
        const QString path = QFileDialog::getOpenFileName(window(), tr("Open a script"), m_path,
                                                          tr("Fault scripts (*.faults);;All files (*)"));
        if (self && !path.isEmpty())
            openFile(path);
    };
    const auto save = [this] {
        const QString text = m_editor->text();
        saveScript(text, m_path.isEmpty() ? lab().cluster() + u".faults"_s : m_path,
                   [this, text](const QString& path) { markSaved(path, text); });
    };
    const auto run = [this] {
        auto action = actionOf(Kind::Chaos, m_seed->text().split(u' ', Qt::SkipEmptyParts));
        action.script = m_editor->text();
        start(action);
    };
    m_open = addCommand({.id = u"open"_s,
                         .text = tr("Open…"),
                         .key = QKeySequence(tr("Ctrl+O")),
                         .explanation = tr("Open a .faults file"),
                         .run = choose});
    m_save = addCommand({.id = u"save"_s,
                         .text = tr("Save…"),
                         .key = QKeySequence(tr("Ctrl+S")),
                         .explanation = tr("Save the script as a .faults file"),
                         .run = save});
    m_run = addCommand({.id = u"run"_s,
                        .text = tr("Run script"),
                        .key = QKeySequence(tr("Ctrl+Return")),
                        .safety = shell::Safety::Changes,
                        .run = run});
    m_stop = addCommand({.id = u"stop"_s,
                         .text = tr("Stop and heal"),
                         .key = QKeySequence(tr("Ctrl+Shift+H")),
                         .safety = shell::Safety::Changes,
                         .explanation = tr("Stop the script and end every fault"),
                         .run = [this] { start(actionOf(Kind::Heal, {})); }});
    m_chaos = addCommand({.id = u"chaos"_s,
                          .text = tr("Run chaos…"),
                          .safety = shell::Safety::Changes,
                          .explanation = tr("Play random faults that a correct application survives"),
                          .run = [this] { promptForChaos(); }});
    m_fired = addCommand({.id = u"fired"_s,
                          .text = tr("Edit the last run"),
                          .explanation = tr("Replace the text with a script that repeats the last run"),
                          .run = [this] { showFired(); }});
}

void ScriptsPage::makeSide(QVBoxLayout* column) {
    auto* run = new widgets::Card(tr("Run"), {}, column->parentWidget());
    run->body()->setContentsMargins(13, 6, 9, 12);
    m_state = new SpanLabel(run);
    run->body()->addWidget(m_state);
    m_seed = new QLineEdit(run);
    m_seed->setAccessibleName(tr("Seed"));
    m_seed->setPlaceholderText(tr("random"));
    auto* seed = new QHBoxLayout;
    seed->addWidget(new widgets::PlainLabel(tr("Seed"), run, theme::Face::Text, theme::Ink::Secondary));
    seed->addWidget(m_seed, 1);
    run->body()->addLayout(seed);
    m_likeKafka = new QCheckBox(tr("Behave like Kafka"), run);
    m_likeKafka->setToolTip(tr("Failovers are as slow as Kafka's, and a full disk stops a broker. Always on during "
                               "chaos runs."));
    m_likeKafka->setAccessibleDescription(m_likeKafka->toolTip());
    run->body()->addWidget(m_likeKafka);
    connect(m_likeKafka, &QCheckBox::clicked, this, [this](bool on) {
        m_likeKafka->setChecked(!on); // It shows the cluster's state, and follows once that has changed.
        start(actionOf(Kind::LikeKafka, {on ? u"on"_s : u"off"_s}));
    });
    column->addWidget(run);

    auto* steps = makePanel(tr("What it does"), column->parentWidget());
    m_steps = new RowList(steps);
    steps->body()->addWidget(m_steps);
    steps->body()->addStretch(1);
    column->addWidget(steps, 1);
}

void ScriptsPage::openFile(const QString& path) {
    models::task::run(
        this, [path] { return readScript(path); },
        [this, path](const models::Result<QString>& text) {
            if (!text)
                return context().notify({tr("Could not open %1: %2.").arg(path, text.error().why), theme::Tone::Bad});
            const bool hadDraft = !workInProgress().isEmpty();
            m_editor->replaceText(*text);
            markSaved(path, m_editor->text());
            if (hadDraft)
                context().notify({tr("Opened %1. %2 in the editor brings your draft back.").arg(path, undoKey()),
                                  theme::Tone::Info});
        });
}

void ScriptsPage::markSaved(const QString& path, const QString& text) {
    m_path = path;
    m_savedText = text;
    context().setTabState(kPathKey, path);
    keepDraft();
}

void ScriptsPage::keepDraft() {
    context().setTabState(kDraftKey, workInProgress().isEmpty() ? QVariant() : QVariant(m_editor->text()));
    updatePage();
}

QString ScriptsPage::workInProgress() const {
    return m_editor->text() == m_savedText ? QString() : tr("draft");
}

QWidget* ScriptsPage::firstFocus() {
    return m_editor->isVisible() ? m_editor : nullptr;
}

void ScriptsPage::pollMore() {
    check();
}

/// One check runs at a time. If the text has changed meanwhile, its answer is dropped and the next one starts.
void ScriptsPage::check() {
    const QString text = m_editor->text();
    if (m_checking || m_checkedText == text || !refusal().isEmpty())
        return;
    m_checking = true;
    m_checkedText = text;
    lab().askInEnglish(u"check-script"_s, {{u"text"_s, text}}, this, [this](const models::Result<QJsonObject>& answer) {
        m_checking = false;
        if (m_checkedText != m_editor->text())
            return check();
        showCheck(answer);
        if (!answer && !m_isWrong) // The lab did not answer, so the next tick asks again.
            m_checkedText.reset();
        updatePage();
    });
}

void ScriptsPage::showCheck(const models::Result<QJsonObject>& answer) {
    m_isWrong = !answer && (answer.error().code == models::ErrorCode::Invalid ||
                            answer.error().code == models::ErrorCode::NotFound);
    QList<widgets::TextProblem> problems;
    QList<RowSpec> rows;
    if (answer) {
        const QJsonArray lines = answer->value(u"lines").toArray();
        for (qsizetype i = 0; i < std::min<qsizetype>(lines.size(), kStepsShownMax); ++i)
            rows.append({QString::number(i), {{translated(models::lab::Phrase::Step, lines[i].toString())}}});
        if (lines.size() > kStepsShownMax)
            rows.append(
                {u"more"_s,
                 {{tr("%1 more").arg(lines.size() - kStepsShownMax), theme::Face::Small, theme::Ink::Secondary}}});
    } else {
        const QString& why = answer.error().why;
        rows.append(
            {u"problem"_s, {{translated(models::lab::Phrase::Reason, why), theme::Face::Text, theme::Ink::Bad}}});
        static const QRegularExpression numbered(uR"((?:[Ll]ine |:)(\d+): (.*))"_s);
        for (auto matches = numbered.globalMatch(why); m_isWrong && matches.hasNext();) {
            const auto match = matches.next();
            const QTextBlock line = m_editor->document()->findBlockByNumber(match.captured(1).toInt() - 1);
            // The advice follows the first semicolon.
            static const QRegularExpression semicolon(u"; |；"_s);
            const QString reason = translated(models::lab::Phrase::Reason, match.captured(2));
            const auto end = semicolon.match(reason);
            if (line.isValid())
                problems.append({line.position(), line.length() - 1, reason.left(end.capturedStart()),
                                 end.hasMatch() ? reason.sliced(end.capturedEnd()) : QString()});
        }
    }
    m_editor->setProblems(problems);
    m_steps->setRows(rows);
}

void ScriptsPage::showFired() {
    lab().ask(u"fired"_s, {}, this, [this](const models::Result<QJsonObject>& answer) {
        if (!answer)
            return context().notify({shell::failureSentence(answer.error()), theme::Tone::Bad});
        const QString text = answer->value(u"text").toString();
        if (text.trimmed().isEmpty())
            return context().notify({tr("No fault has fired yet."), theme::Tone::Info});
        m_editor->replaceText(text);
        context().notify({tr("This script repeats the last run. %1 brings the previous text back.").arg(undoKey()),
                          theme::Tone::Info});
    });
}

void ScriptsPage::showContent() {
    const bool runs = known().scriptRuns;
    m_card->setNote(QFileInfo(m_path).fileName());
    m_run->setRefusal(!refusal().isEmpty()                   ? refusal()
                      : runs                                 ? tr("A script is already running")
                      : m_editor->text().trimmed().isEmpty() ? tr("The script is empty")
                      : m_isWrong && !m_checking             ? tr("The script has an error")
                                                             : QString());
    m_chaos->setRefusal(refusalUnless(!runs, tr("A script is already running")));
    m_stop->setRefusal(refusalUnless(runs || !known().faults.isEmpty(), tr("No script is running")));
    m_fired->setRefusal(refusal());
    m_likeKafka->setEnabled(refusal().isEmpty() && lab().arrivedMs(Part::Faults) > 0);
    m_likeKafka->setChecked(known().likeKafka);
    if (!refusal().isEmpty()) {
        m_checkedText.reset();
        m_steps->setRows(
            {{u"problem"_s,
              {{tr("Start the cluster to check the script."), theme::Face::Small, theme::Ink::Secondary}}}});
        m_state->setSpans({{refusal() + u'.', theme::Face::Text, theme::Ink::Warn}});
    } else if (runs) {
        m_state->setSpans(
            {{tr("Running with seed %1. ").arg(known().scriptSeed), theme::Face::Strong, theme::Ink::Info},
             {tr("%Ln fault(s) fired so far.", nullptr, widgets::many(known().scriptFired))}});
    } else {
        m_state->setSpans({});
    }
}

shell::PageHeader ScriptsPage::header() const {
    shell::PageHeader header{tr("Lab")};
    header.actions = {m_fired, m_chaos, m_stop, m_run};
    header.quiet = {m_fired, m_stop->isEnabled() ? m_chaos : m_stop};
    header.primary = m_run;
    return header;
}

} // namespace ui::lab
