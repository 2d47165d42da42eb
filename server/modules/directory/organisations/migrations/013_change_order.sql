-- A superior sees the documents of all below it, newest first, and whether a number has been used.
create index change_at on organisations.change (at desc, id desc);
create index change_document_no on organisations.change (document_no);
