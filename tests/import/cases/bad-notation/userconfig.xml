<!DOCTYPE safe [
<!NOTATION n SYSTEM 'x'>
]>
<safe/>
