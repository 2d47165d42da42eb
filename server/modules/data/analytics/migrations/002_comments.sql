comment on column analytics.analysis.question is 'The saved question: subject, metrics, dimensions, filters and period.';
comment on column analytics.analysis.audience is 'Who may open the analysis besides its author.';
comment on column analytics.dataset.key is 'The key of a subject, or places for the tree.';
comment on column analytics.partition.dataset is 'The key of the dataset that the file belongs to.';
comment on column analytics.pin.target is 'Where the analysis is shown: on a post''s dashboard or a unit''s big screen.';
comment on column analytics.stale.dataset is 'The key of the dataset that needs a refresh.';
