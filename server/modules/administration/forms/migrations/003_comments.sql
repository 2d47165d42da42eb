comment on column forms.reply.revision is 'Counts the sender''s submissions, for optimistic locking.';
comment on column forms.version.design is 'The fields and settings, as in contract/administration/formDesign.ts.';
