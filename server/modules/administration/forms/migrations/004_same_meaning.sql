alter table forms.version add column same_meaning text[];
comment on column forms.version.same_meaning is 'The reworded fields, columns and options whose meaning has not changed, as keys joined by dots. Null for a version from before offices were asked, in which all count as unchanged.';
