-- A transfer is a case of its own, whose end closes the registration. What was only noted here as one is closed, with the number of its letter.
update floating.entry set action = 'CLOSE', note = '组织关系介绍信 ' || note where action = 'TRANSFER';
update floating.registration set state = 'CLOSED', version = version + 1 where state = 'TRANSFERRED';
drop index floating.registration_open;
create unique index registration_open on floating.registration (county, member_id) where state not in ('RETURNED', 'CLOSED');
