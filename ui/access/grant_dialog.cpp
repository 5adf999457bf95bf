#include "ui/access/grant_dialog.h"

#include "models/access/grant_access.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "ui/access/client_settings_dialog.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QCompleter>
#include <QRegularExpression>
#include <QTimer>

namespace ui::access {

using namespace Qt::StringLiterals;
using models::access::GrantRequest;
using models::access::GrantReview;
using models::access::JobStep;
using theme::Face;
using theme::Ink;

namespace {

constexpr int kTypingPauseMs = 250;

QComboBox* nameChooser(const QString& name, const QStringList& choices, const QString& text, QWidget* parent) {
    auto* box = new QComboBox(parent);
    box->setEditable(true);
    box->setInsertPolicy(QComboBox::NoInsert);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    box->setMinimumContentsLength(13);
    box->addItems(choices);
    box->setCurrentIndex(-1);
    box->setEditText(text);
    // Completing in the field, or without regard to case, would turn a new name into one that exists.
    box->completer()->setCompletionMode(QCompleter::PopupCompletion);
    box->completer()->setCaseSensitivity(Qt::CaseSensitive);
    box->completer()->setFilterMode(Qt::MatchContains);
    box->setAccessibleName(name);
    box->lineEdit()->setAccessibleName(name);
    widgets::setMono(box);
    return box;
}

/// Puts the fields where a translated text has %1, %2 and so on.
QWidget* phrase(const QString& text, const QList<QWidget*>& fields, QWidget* parent) {
    auto* whole = new QWidget(parent);
    auto* row = new QHBoxLayout(whole);
    row->setContentsMargins({});
    row->setSpacing(theme::kGap);
    static const QRegularExpression part(u"%([1-9])|[^%]+"_s);
    for (const auto& match : part.globalMatch(text))
        if (QWidget* field = fields.value(match.captured(1).toInt() - 1))
            row->addWidget(field);
        else if (const QString words = match.captured().trimmed(); !words.isEmpty())
            row->addWidget(new widgets::PlainLabel(words, whole));
    return whole;
}

widgets::PlainLabel* paragraph(const QString& text, Ink ink, QWidget* parent, Face face = Face::Text) {
    auto* label = new widgets::PlainLabel(text, parent, face, ink);
    label->setWordWrap(true);
    return label;
}

/// Adds a heading and the head of a table, whose last column takes the spare width.
QGridLayout* addPreviewTable(const QString& heading, const QStringList& columns, QVBoxLayout* into) {
    into->addWidget(paragraph(heading, Ink::Primary, into->parentWidget(), Face::Strong));
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(28);
    grid->setVerticalSpacing(5);
    for (int i = 0; i < columns.size(); ++i)
        grid->addWidget(new widgets::PlainLabel(columns[i], into->parentWidget(), Face::SmallMedium, Ink::Tertiary), 0,
                        i);
    grid->setColumnStretch(static_cast<int>(columns.size()) - 1, 1);
    into->addLayout(grid);
    into->addSpacing(6);
    return grid;
}

void addMissingAcls(const models::access::AlterAcls& acls, QVBoxLayout* into) {
    using models::access::nameOf;
    QList<QStringList> rows;
    for (const auto& rule : acls.add)
        rows.append({rule.principal, nameOf(rule.operation), nameOf(rule.resource), rule.name});
    for (const auto& acl : acls.addSimple)
        rows.append({acl.user, acl.permission, nameOf(models::client::AclResource::Topic), acl.topic});
    if (rows.isEmpty())
        return;
    auto* grid = addPreviewTable(GrantDialog::tr("%n ACL(s) will be added", nullptr, static_cast<int>(rows.size())),
                                 {GrantDialog::tr("Principal"), GrantDialog::tr("Allowed operation"),
                                  GrantDialog::tr("Resource"), GrantDialog::tr("Name")},
                                 into);
    for (int row = 0; row < rows.size(); ++row)
        for (int column = 0; column < rows[row].size(); ++column) {
            const bool isName = column == 0 || column == 3;
            auto* label = new widgets::PlainLabel(models::access::shown(rows[row][column]), into->parentWidget(),
                                                  isName ? Face::Mono : Face::Text);
            grid->addWidget(isName ? label->shrinkable() : label, row + 1, column);
        }
}

void addJobSteps(const GrantReview& review, QVBoxLayout* into) {
    const bool isCertain = std::ranges::count(review.steps, JobStep::State::Unknown, &JobStep::after) == 0;
    const QString heading = review.isBlocked() ? GrantDialog::tr("The client still cannot do the whole job")
                            : !isCertain       ? GrantDialog::tr("If the client can log in, it can do the whole job")
                            : review.changesSomething() ? GrantDialog::tr("Then the client can do the whole job")
                                                        : GrantDialog::tr("The client can already do the whole job");
    auto* grid = addPreviewTable(
        heading,
        {GrantDialog::tr("Step"), GrantDialog::tr("Now"), GrantDialog::tr("After"), GrantDialog::tr("Because of")},
        into);
    QWidget* parent = into->parentWidget();
    for (const auto& step : review.steps) {
        const int row = grid->rowCount();
        const Ink ink = step.after == JobStep::State::Allowed   ? Ink::Good
                        : step.after == JobStep::State::Unknown ? Ink::Warn
                                                                : Ink::Bad;
        grid->addWidget(new widgets::PlainLabel(step.name, parent), row, 0, Qt::AlignTop);
        grid->addWidget(new widgets::PlainLabel(nameOf(step.before), parent, Face::Text, Ink::Secondary), row, 1,
                        Qt::AlignTop);
        grid->addWidget(new widgets::PlainLabel(nameOf(step.after), parent, Face::Medium, ink), row, 2, Qt::AlignTop);
        grid->addWidget(paragraph(step.reason, Ink::Secondary, parent), row, 3);
    }
}

} // namespace

GrantDialog::GrantDialog(const GrantRequest& start, const models::access::KnownNames& known, changes::ChangeFlow* flow,
                         shell::PageContext& context, QWidget* page)
    : Dialog(tr("Give access"), tr("On %1.").arg(flow->service()->clusterName()), page)
    , m_flow(flow)
    , m_context(context)
    , m_page(page)
    , m_typingPause(new QTimer(this)) {
    makeSentence(start, known);
    setFocusProxy(m_user); // A link may open the dialog before the window is active.
    m_createsLogin = new QCheckBox(tr("This user has no login yet. Create one, with a generated password."), this);
    m_createsLogin->setChecked(true);
    m_createsLogin->hide();
    body()->addWidget(m_createsLogin);
    body()->addWidget(widgets::hairline(this));
    body()->addStretch(1);
    setPanelSize({800, 620});
    addChoice(tr("Write single ACLs…"), theme::ButtonKind::Quiet, [this] {
        dismiss();
        emit singleAclsRequested(request());
    });
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    m_submit = addChoice(tr("Give access"), theme::ButtonKind::Primary, [this] { submit(); });

    m_typingPause->setSingleShot(true);
    m_typingPause->setInterval(kTypingPauseMs);
    connect(m_typingPause, &QTimer::timeout, this, &GrantDialog::askCluster);
    for (auto* box : {m_user, m_verb, m_topic, m_group})
        connect(box, &QComboBox::currentTextChanged, this, &GrantDialog::edited);
    connect(m_transactionalId, &QLineEdit::textChanged, this, &GrantDialog::edited);
    connect(m_createsLogin, &QCheckBox::toggled, this, &GrantDialog::edited);
    connect(this, &Dialog::resumed, this, &GrantDialog::edited);
    connect(flow, &QObject::destroyed, this, [this] { // The dialog belongs to the window.
        m_flow = nullptr;
        deleteLater();
    });
    edited();
}

void GrantDialog::makeSentence(const GrantRequest& start, const models::access::KnownNames& known) {
    QStringList users = known.principals;
    users.replaceInStrings(QRegularExpression(u"^User:"_s), {});
    m_user = nameChooser(tr("User"), users, start.user, this);
    m_user->lineEdit()->setPlaceholderText(tr("user"));
    m_verb = new QComboBox(this);
    m_verb->setAccessibleName(tr("Access"));
    m_verb->addItems({tr("read"), tr("write to"), tr("read and write")});
    m_verb->setCurrentIndex(!start.writes ? Read : start.reads ? Both : Write);
    m_topic = nameChooser(tr("Topic"), known.topics, start.topic, this);
    m_topic->lineEdit()->setPlaceholderText(tr("topic"));
    m_group = nameChooser(tr("Group"), known.groups, {}, this);
    m_transactionalId = new QLineEdit(this);
    m_transactionalId->setAccessibleName(tr("Transactional ID"));
    m_transactionalId->setPlaceholderText(tr("optional"));
    widgets::setMono(m_transactionalId);
    auto* sentence = new widgets::FlowLayout(theme::kGap);
    sentence->addWidget(phrase(tr("Let %1 %2 %3", "user, read or write, topic"), {m_user, m_verb, m_topic}, this));
    sentence->addWidget(phrase(tr("as the group %1"), {m_group}, this));
    sentence->addWidget(phrase(tr("with the transactional ID %1"), {m_transactionalId}, this));
    body()->addLayout(sentence);
}

GrantRequest GrantDialog::request() const {
    GrantRequest request{m_user->currentText().trimmed(), m_topic->currentText(), m_verb->currentIndex() != Write,
                         m_verb->currentIndex() != Read};
    if (const QString group = m_group->currentText().trimmed(); request.reads)
        request.group = group.isEmpty() ? request.user.sliced(request.user.startsWith(u"User:") ? 5 : 0) : group;
    if (request.writes)
        request.transactionalId = m_transactionalId->text().trimmed();
    request.createsLogin = m_createsLogin->isChecked();
    return request;
}

void GrantDialog::edited() {
    const GrantRequest wanted = request();
    m_review.reset();
    m_submitsWhenChecked = false;
    m_group->lineEdit()->setPlaceholderText(wanted.group.isEmpty() ? tr("group") : wanted.group);
    m_group->parentWidget()->setVisible(wanted.reads);
    m_transactionalId->parentWidget()->setVisible(wanted.writes);
    setProblem({});
    const bool isComplete = !wanted.user.isEmpty() && !wanted.topic.isEmpty();
    m_submit->setText(tr("Give access"));
    m_submit->setEnabled(isComplete);
    setFooterText(isComplete ? tr("Checking…") : QString());
    if (isComplete)
        return m_typingPause->start();
    m_typingPause->stop();
    m_createsLogin->hide();
    showPreview(paragraph(tr("Choose a user and a topic to see which ACLs are missing. A new name creates a user."),
                          Ink::Secondary, this));
}

void GrantDialog::askCluster() {
    if (m_flow == nullptr)
        return;
    const GrantRequest asked = request();
    models::task::run(
        this, [asked, context = m_flow->service()->queryContext()]() mutable { return reviewGrant(asked, context); },
        [this, asked](const models::Result<GrantReview>& review) {
            if (asked == request() && (!m_review || m_submitsWhenChecked) && isVisible())
                takeReview(review);
        },
        models::task::Lane::Blocking);
}

void GrantDialog::takeReview(const models::Result<GrantReview>& review) {
    const bool submits = std::exchange(m_submitsWhenChecked, false);
    m_createsLogin->setVisible(review && review->lacksLogin);
    setFooterText({});
    m_submit->setEnabled(true);
    const auto shown = std::exchange(m_review, std::nullopt);
    if (!review)
        return showPreview(paragraph(shell::failureSentence(review.error()), Ink::Bad, this));
    m_review = *review;
    auto* preview = new QWidget(this);
    auto* column = new QVBoxLayout(preview);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap);
    for (const auto& warning : review->warnings)
        column->addWidget(paragraph(warning, Ink::Warn, preview));
    addMissingAcls(review->acls, column);
    addJobSteps(*review, column);
    if (review->changesSomething())
        column->addWidget(
            paragraph(tr("You can undo this. Next, you get the settings for the client."), Ink::Secondary, preview));
    showPreview(preview);
    m_submit->setText(!review->changesSomething()   ? tr("Show client settings")
                      : !review->warnings.isEmpty() ? tr("Show the plan")
                      : review->addsLogin           ? tr("Create login and give access")
                                                    : tr("Give access"));
    if (submits)
        carryOut(shown && shown->addsLogin == review->addsLogin && shown->acls.add == review->acls.add &&
                 shown->acls.addSimple == review->acls.addSimple);
}

void GrantDialog::showPreview(QWidget* preview) {
    delete std::exchange(m_preview, preview);
    body()->insertWidget(body()->count() - 1, preview);
}

void GrantDialog::submit() {
    m_submitsWhenChecked = true;
    m_submit->setEnabled(false);
    m_typingPause->stop();
    askCluster();
}

void GrantDialog::carryOut(bool wasPreviewed) {
    if (m_flow == nullptr)
        return;
    const models::access::GrantAccess change{request(), std::make_shared<QByteArray>()};
    const auto showSettings = [change, review = *m_review, &context = m_context, page = m_page] {
        const QString password = QString::fromUtf8(std::exchange(*change.password, {}));
        openClientSettings(review.listener, review.user, context, page,
                           {password, change.request.group, change.request.writes, change.request.transactionalId});
    };
    if (!m_review->changesSomething()) {
        dismiss();
        return showSettings();
    }
    const auto refused = [self = QPointer(this)](const models::Error& error) {
        if (!self)
            return;
        self->edited(); // The cluster may have changed.
        self->setProblem(shell::failureSentence(error));
    };
    m_submit->setEnabled(false);
    if (wasPreviewed && m_review->warnings.isEmpty())
        m_flow->saveFrom(this, change, refused, showSettings);
    else
        m_flow->startFrom(this, change, refused, showSettings);
}

} // namespace ui::access
